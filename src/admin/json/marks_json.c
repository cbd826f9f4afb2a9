#include "admin/json/marks_json.h"

#include "admin/json/json.h"
#include "governance/voting/marks.h"

json_t *json_marks(struct bytes encoded)
{
	struct marks marks;
	json_t *list;

	if (marks_decode(&marks, encoded, NULL))
		return json_null();
	list = json_array();
	for (size_t i = 0; i < marks.count; i++) {
		json_t *mark = json_object();

		json_put(mark, "option", json_count(marks.list[i].option + 1));
		json_put(mark, "value", json_count(marks.list[i].value));
		json_push(list, mark);
	}
	return list;
}
