package patroni

import (
	"encoding/json"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

type schema struct {
	Ref        string             `json:"$ref"`
	Defs       map[string]*schema `json:"$defs"`
	Type       any
	Properties map[string]*schema
	Items      *schema
}

func (s *schema) allows(name string) bool {
	names, _ := s.Type.([]any)
	return s.Type == name || slices.Contains(names, any(name)) || s.Type == nil && name == "string" // An enumeration.
}

func TestTypesMatchTheSchemas(t *testing.T) {
	for _, one := range []struct {
		file, definition string
		value            any
	}{
		{"status", "", Status{}}, {"history", "", History{}}, {"config", "", Config{}},
		{"follow", "result", ChangeResult{}}, {"follow", "failure", Error{}}, {"follow", "get", Response{}}, {"discover", "", Discovery{}},
	} {
		text, err := os.ReadFile("../../docs/schema/" + one.file + "-1.json")
		if os.IsNotExist(err) {
			t.Skip("the schemas are not part of the module")
		}
		var root schema
		if err := json.Unmarshal(text, &root); err != nil {
			t.Fatal(err)
		}
		described := &root
		if one.definition != "" {
			described = root.Defs[one.definition]
		}
		compare(t, one.file, reflect.TypeOf(one.value), described, &root)
	}
}

func compare(t *testing.T, where string, actual reflect.Type, expected, root *schema) {
	if expected.Ref != "" {
		expected = root.Defs[strings.TrimPrefix(expected.Ref, "#/$defs/")]
	}
	switch actual { // These types read their own JSON.
	case reflect.TypeFor[Timestamp]():
		actual = reflect.TypeFor[string]()
	case reflect.TypeFor[*ScheduledRestart]():
		actual = reflect.TypeFor[map[string]any]()
	}
	// For a string or a map, the zero value stands for null.
	isPointer := actual.Kind() == reflect.Pointer
	if isPointer != expected.allows("null") && actual.Kind() != reflect.String && actual.Kind() != reflect.Map && !strings.HasSuffix(where, ".http_status") {
		t.Errorf("%s: %v, but the schema has %v", where, actual, expected.Type)
	}
	if isPointer {
		actual = actual.Elem()
	}
	if actual == reflect.TypeOf(time.Time{}) {
		actual = reflect.TypeOf("")
	}
	names := map[reflect.Kind]string{
		reflect.String: "string", reflect.Bool: "boolean", reflect.Int: "integer", reflect.Int64: "integer", reflect.Uint64: "integer",
		reflect.Float64: "number", reflect.Slice: "array", reflect.Map: "object", reflect.Struct: "object",
	}
	switch {
	case !expected.allows(names[actual.Kind()]):
		t.Errorf("%s: %v, but the schema has %v", where, actual, expected.Type)
	case actual.Kind() == reflect.Slice:
		compare(t, where, actual.Elem(), expected.Items, root)
	case actual.Kind() == reflect.Struct || expected.Properties != nil:
		compareFields(t, where, actual, expected, root)
	}
}

func compareFields(t *testing.T, where string, actual reflect.Type, expected, root *schema) {
	found := map[string]bool{"format": true}
	for _, field := range reflect.VisibleFields(actual) {
		if !field.IsExported() { // JSON leaves it out.
			continue
		}
		name := field.Tag.Get("json")
		found[name] = true
		if inner := expected.Properties[name]; inner != nil {
			compare(t, where+"."+name, field.Type, inner, root)
		} else if name != "-" && where+"."+name != "status.clusters.members.error.reason" { // Only a change has a reason.
			t.Errorf("%s.%s is not in the schema", where, name)
		}
	}
	for name := range expected.Properties {
		if !found[name] {
			t.Errorf("%s.%s is not in %v", where, name, actual)
		}
	}
}
