package teleplay

// JoinState says how administrators have answered a JoinRequest. The catalog stores these texts.
type JoinState string

const (
	JoinWaiting JoinState = "waiting" // no administrator has answered yet
	JoinAllowed JoinState = "allowed" // the person may use the library, like the users in AUTH_USERS
	JoinRefused JoinState = "refused" // an administrator has refused the request, or has removed the person later
)

// JoinRequest is the request of a person outside AUTH_USERS to use the library. A person makes it
// by sending /start to the bot, and has at most one.
type JoinRequest struct {
	ID        int32
	Person    Person // the person's account, with the names that it had at the time of the request
	State     JoinState
	DecidedBy string // name of the administrator who has last changed State; "" = nobody has
}

// JoinDecision is an administrator's change of the state of a JoinRequest.
type JoinDecision struct {
	Request  int32
	From, To JoinState // the decision counts only if the request still has the state From
	By       string    // name of the administrator
	Notify   []int64   // Telegram ids of the other administrators, whom the bot tells the result
}

// JoinedPeople returns the Telegram ids of the people whose requests are allowed.
func JoinedPeople(requests []JoinRequest) (ids []int64) {
	for _, r := range requests {
		if r.State == JoinAllowed {
			ids = append(ids, r.Person.ID)
		}
	}
	return ids
}

// Administrators returns the Telegram ids of the administrators: those in ADMIN_USERS, or the first
// of AUTH_USERS if ADMIN_USERS is empty.
func Administrators(adminUsers, authUsers []int64) []int64 {
	if len(adminUsers) == 0 && len(authUsers) > 0 {
		return authUsers[:1]
	}
	return adminUsers
}
