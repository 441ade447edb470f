package fake

import (
	"regexp"
	"time"
)

// fault is a disturbance that a test has ordered by POST /faults. It makes some RPC calls
// fail, or get a wrong, late or no response.
type fault struct {
	ID   int64 `json:"id"`
	Hits int64 `json:"hits"`
	faultSpec

	matched int64 // how many RPC calls have matched the fault while it was active; nth and every count these calls
	until   time.Time
}

// faultSpec is the body of POST /faults: it says which RPC calls a fault hits and what happens to
// them.
type faultSpec struct {
	Method string `json:"method"` // RPC method that the fault hits; "*" = every method
	filter
	Document int64        `json:"document_id,string,omitempty"`
	Channel  int64        `json:"channel,omitempty"`
	Offset   []int64      `json:"offset,omitempty"` // [from, to]: the fault hits only getFile calls whose offset is in this range, both ends included
	Nth      int64        `json:"nth,omitempty"`
	Every    int64        `json:"every,omitempty"`
	Count    *int64       `json:"count,omitempty"` // how many RPC calls the fault hits at most; nil = 1, 0 = no limit
	For      jsonDuration `json:"for,omitempty"`
	Executed bool         `json:"executed,omitempty"` // the server executes the RPC call, and the fault only affects the response
	Do       *faultAction `json:"do"`
}

// faultAction is what a fault does to an RPC call. At most one field is set besides Delay.
type faultAction struct {
	Error       *faultError   `json:"error,omitempty"`
	Drop        *bool         `json:"drop,omitempty"`
	Short       *int          `json:"short,omitempty"`
	Long        *int          `json:"long,omitempty"`
	Twice       *bool         `json:"twice,omitempty"`
	Reset       *bool         `json:"reset,omitempty"`
	Stall       *jsonDuration `json:"stall,omitempty"`
	Transport   *int32        `json:"transport,omitempty"`
	CDNRedirect *bool         `json:"cdn_redirect,omitempty"`
	Delay       jsonDuration  `json:"delay,omitempty"` // how long the fault waits before it acts; if no other field is set, the fault only delays the response
}

type faultError struct {
	Code    int    `json:"code"`
	Message string `json:"message"`
}

const (
	anyMethod  = "*"
	fileMethod = "upload.getFile"
)

// errorPattern fits the names of errors, and also the words that come with negative codes: −503 "Timeout", −500 "No workers running".
var errorPattern = regexp.MustCompile(`^[A-Z][A-Za-z0-9_ ]*$`)

// maxFaultTime is the longest duration in a fault. maxFaultBytes is how many bytes a fault can add
// to a file part or remove from it.
const (
	maxFaultTime  = 24 * time.Hour
	maxFaultBytes = 1 << 20
)

// check returns an error if a field of the fault is invalid. It does not check whether the server
// supports the method.
func (f *faultSpec) check() error {
	switch {
	case f.Method == "":
		return invalid(`the field method of a fault must be the name of an RPC method or "*"`)
	case f.Do == nil:
		return invalid("the field do is missing; it says what the fault does to a call")
	case f.Nth != 0 && f.Every != 0:
		return invalid("a fault can have only one of nth and every")
	case f.Nth < 0 || f.Every < 0:
		return invalid("the fields nth and every of a fault must be 1 or more")
	case f.Nth != 0 && f.Count != nil:
		return invalid("a fault with the field nth cannot have the field count, because nth selects a single call")
	case f.Count != nil && *f.Count < 0:
		return invalid("the field count of a fault must be 0 or more")
	case f.For < 0 || f.For > jsonDuration(maxFaultTime) || f.Do.Delay < 0 || f.Do.Delay > jsonDuration(maxFaultTime):
		return invalid("the fields for and delay of a fault must be durations up to 24h")
	case f.Offset != nil && (len(f.Offset) != 2 || f.Offset[0] < 0 || f.Offset[1] < f.Offset[0]):
		return invalid("the field offset of a fault must be [from, to]: the lowest and the highest offset")
	case f.needsFile() && f.Method != fileMethod && (f.Method != anyMethod || f.Do.needsFile()):
		return invalid(
			"a fault with document_id, offset, short, long or cdn_redirect needs the method %s; document_id and offset also work with \"*\"",
			fileMethod)
	}
	return f.Do.check()
}

func (f *faultSpec) needsFile() bool { return f.Document != 0 || f.Offset != nil || f.Do.needsFile() }

func (d *faultAction) needsFile() bool {
	return d.Short != nil || d.Long != nil || d.CDNRedirect != nil
}

func (d *faultAction) check() error {
	given := countTrue(d.Error != nil, d.Drop != nil, d.Short != nil, d.Long != nil, d.Twice != nil, d.Reset != nil,
		d.Stall != nil, d.Transport != nil, d.CDNRedirect != nil)
	if given > 1 {
		return invalid("the field do has %d actions; a fault can have only one", given)
	}
	for _, is := range []*bool{d.Drop, d.Twice, d.Reset, d.CDNRedirect} {
		if is != nil && !*is {
			return invalid("the fault actions drop, twice, reset and cdn_redirect must be true or left out")
		}
	}
	for _, n := range []*int{d.Short, d.Long} {
		if n != nil && (*n < 1 || *n > maxFaultBytes) {
			return invalid("the fault actions short and long must be from 1 to %d bytes", maxFaultBytes)
		}
	}
	switch {
	case d.Error != nil && (d.Error.Code == 0 || !errorPattern.MatchString(d.Error.Message)):
		return invalid(`the fault action error must look like {"code":500,"message":"RPC_CALL_FAIL"}`)
	case d.Stall != nil && (*d.Stall <= 0 || *d.Stall > jsonDuration(maxFaultTime)):
		return invalid("the fault action stall must be a positive duration up to 24h")
	case d.Transport != nil && (*d.Transport >= 0 || *d.Transport < -999):
		return invalid("the fault action transport must be an error code from -1 to -999")
	}
	return nil
}

// executesCall reports whether the server executes an RPC call that the fault hits. It does if
// Executed is set, or if the fault only delays, shortens, lengthens or repeats the response.
func (f *faultSpec) executesCall() bool {
	d := f.Do
	return f.Executed || d.Short != nil || d.Long != nil || d.Twice != nil || *d == faultAction{Delay: d.Delay}
}

// neverReceived reports whether the server treats an RPC call that the fault hits as never
// received. It does if the fault resets or stalls the connection or sends a transport error, and
// the call is not executed.
func (f *faultSpec) neverReceived() bool {
	d := f.Do
	return !f.executesCall() && (d.Reset != nil || d.Stall != nil || d.Transport != nil)
}

// matches reports whether an RPC call has the method, the file and all other values that the fault
// names.
func (f *faultSpec) matches(k *call, account int64, method string, a *callArgs) bool {
	if f.Method != method && f.Method != anyMethod {
		return false
	}
	if (f.Document != 0 && (a == nil || a.Document != f.Document)) || (f.Channel != 0 && (a == nil || a.Channel != f.Channel)) {
		return false
	}
	if f.Offset != nil && (a == nil || a.Offset == nil || *a.Offset < f.Offset[0] || *a.Offset > f.Offset[1]) {
		return false
	}
	return f.filter.matchesCall(k, account)
}
