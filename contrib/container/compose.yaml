# A network of four validators, and an observer that serves the web app at
# http://localhost:8080. This command founds and starts it:
#
#   docker compose -f contrib/container/compose.yaml up --build --wait
#
# See doc/operations/containers.md.
name: bcai-gov

x-node: &node
  image: localhost/bcai-gov
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  stop_grace_period: 60s
  healthcheck:
    test: [CMD, bcai-gov, ready]
    interval: 5s
    timeout: 5s
    start_period: 2m

services:
  validator1:
    <<: *node
    command: [bcai-gov-setup, demo, validator1, "validator1:7946", bcai-govd]
    volumes: ["validator1:/data", "genesis:/genesis"]
  validator2:
    <<: *node
    command: [bcai-gov-setup, demo, validator2, "validator2:7946", bcai-govd]
    volumes: ["validator2:/data", "genesis:/genesis"]
  validator3:
    <<: *node
    command: [bcai-gov-setup, demo, validator3, "validator3:7946", bcai-govd]
    volumes: ["validator3:/data", "genesis:/genesis"]
  validator4:
    <<: *node
    command: [bcai-gov-setup, demo, validator4, "validator4:7946", bcai-govd]
    volumes: ["validator4:/data", "genesis:/genesis"]

  # At its first start, this service also creates the genesis from the
  # validators' entries, with the accounts anna and ben.
  web:
    <<: *node
    build:
      context: ../..
      dockerfile: contrib/container/Containerfile
    command:
      - sh
      - -euc
      - |
        trap 'exit 143' TERM
        cd /genesis
        if [ ! -e genesis.json ]; then
          for n in 1 2 3 4; do
            until [ -e validator$$n.entry ]; do sleep 1; done
          done
          cat validator?.entry > entries
          for who in anna ben; do
            [ -e /data/members/$$who.key ] || bcai-gov --keys /data/members key new $$who
          done
          printf 'name,stake,reputation\nanna,100000,50\nben,50000,20\n' > members.csv
          bcai-gov --keys /data/members genesis make entries --accounts members.csv --file genesis.json
        fi
        hash=$$(bcai-gov genesis show genesis.json | sed -n 's/^short hash  *//p')
        [ -e /data/node/genesis.json ] ||
          bcai-gov init --genesis genesis.json --genesis-hash "$$hash" --entries entries --listen '[::]:7946' --advertise web:7946
        exec bcai-govd
    environment:
      BCAI_GOVD_HTTP_LISTEN: 0.0.0.0:8080
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["web:/data", "genesis:/genesis"]

volumes:
  genesis:
  validator1:
  validator2:
  validator3:
  validator4:
  web:
