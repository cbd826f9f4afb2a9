"""A benchmark of every reading interface. README.md in the parent directory has its method."""
