package catalog_test

import (
	"reflect"
	"regexp"
	"strings"
	"sync"
	"unsafe"

	"modernc.org/libc"
	driver "modernc.org/sqlite"
	lib "modernc.org/sqlite/lib"
)

// steps says how many instructions SQLite has run for each statement, with its triggers. Unlike times, these are the same on each machine.
type steps map[string]int

// countedName is in the path of each database whose steps are counted.
const countedName = "counted-steps"

var counted struct {
	sync.Mutex
	steps steps
}

// The driver offers no tracing, so this takes SQLite's handle from a connection, and passes a function as the driver does.
func init() {
	driver.RegisterConnectionHook(func(conn driver.ExecQuerierContext, dsn string) error {
		if strings.Contains(dsn, countedName) {
			c, callback := reflect.ValueOf(conn).Elem(), noteSteps
			tls, db := (*libc.TLS)(c.FieldByName("tls").UnsafePointer()), uintptr(c.FieldByName("db").Uint())
			lib.Xsqlite3_trace_v2(tls, db, lib.SQLITE_TRACE_PROFILE, *(*uintptr)(unsafe.Pointer(&callback)), 0)
		}
		return nil
	})
}

func noteSteps(tls *libc.TLS, _ uint32, _, statement, _ uintptr) int32 {
	counted.Lock()
	defer counted.Unlock()
	n := lib.Xsqlite3_stmt_status(tls, statement, lib.SQLITE_STMTSTATUS_VM_STEP, 1)
	if counted.steps != nil {
		counted.steps[libc.GoString(lib.Xsqlite3_sql(tls, statement))] += int(n)
	}
	return 0
}

// numbers matches what differs between two uses of a statement: numbers, and lists or rows of them.
var numbers = regexp.MustCompile(`[$?]?\d+([(), ]+[$?]?\d+)*`)

// stepsOf runs f. Tests that use it must not run in parallel with each other.
func stepsOf(f func()) steps {
	use := func(s steps) {
		counted.Lock()
		defer counted.Unlock()
		counted.steps = s
	}
	byText, all := steps{}, steps{}
	use(byText)
	f()
	use(nil)
	for text, n := range byText {
		all[numbers.ReplaceAllString(text, "N")] += n
	}
	return all
}
