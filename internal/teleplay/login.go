package teleplay

import (
	"slices"
	"time"
)

// Scope says what a login or an app password may do. The catalog stores these texts.
type Scope string

const (
	ScopeAll       Scope = "all"
	ScopeUpload    Scope = "upload"
	ScopeWatch     Scope = "watch"
	ScopePlaylists Scope = "playlists"
	ScopeStremio   Scope = "stremio" // only for app passwords
)

// Allows returns what the scope allows, as the end of a sentence such as "This login may ...". It
// returns "" for an unknown scope.
func (s Scope) Allows() string {
	switch s {
	case ScopeAll:
		return "see and change everything"
	case ScopeUpload:
		return "only upload files"
	case ScopeWatch:
		return "only browse, play and download files"
	case ScopePlaylists:
		return "only open playlists and play their files"
	case ScopeStremio:
		return "only open films and series in Stremio"
	}
	return ""
}

// CodeKind says how a device proves that it may log in with a login code.
type CodeKind string

const (
	// With a DeviceCode, the device sends the secret device_code that it got together with the
	// login code.
	DeviceCode CodeKind = "device"
	// With a BareCode, the device sends only the six digits of the login code. The code works only
	// from one IP address and with one User-Agent: those of the device that requested the code or,
	// if the bot made the code, of the first device that sent it.
	BareCode CodeKind = "bare"
	// An AppCode is for another project's app. The app sends a secret, as with a DeviceCode, but cannot
	// show a number. Its login can only watch.
	AppCode CodeKind = "app"
)

// Network says where a device is that wants to log in. The catalog stores these texts.
type Network string

const (
	HomeNetwork   Network = ""       // a private network, a VPN, or the IPv6 network of the node
	PublicNetwork Network = "public" // the internet
	// With UnknownNetwork, the device is behind a proxy that is not trusted. It may be anywhere, and all such devices have the same address.
	UnknownNetwork Network = "unknown"
)

// CodeState is the state of a login code.
type CodeState string

const (
	CodeWaiting  CodeState = "waiting"  // the bot has not asked anybody to confirm the login yet
	CodeAsked    CodeState = "asked"    // the bot asks the user whether the login is theirs
	CodeApproved CodeState = "approved" // the user has confirmed the login, and the device can now log in
	CodeSpent    CodeState = "spent"    // the device has logged in with the code
	CodeRefused  CodeState = "refused"  // the user has refused the login, or has chosen a wrong number
	// CodeExpired means that the login code no longer works: its time has passed, or TelePlay ended it earlier, for
	// example because the user logged out everywhere.
	CodeExpired CodeState = "expired"
)

// LoginCode is a code for one login on a device. The login succeeds only after the user has
// confirmed it in the chat with the bot.
type LoginCode struct {
	ID         int32
	Code       string // six digits; no other login code that still works has the same digits
	Kind       CodeKind
	DeviceHash []byte // SHA-256 of the secret device_code that the device got with the login code; nil for a BareCode
	Address    string // the device's IPv4 address, or the /64 network of its IPv6 address; "" = the bot made the code and no device has sent it yet
	KnownPlace bool   // true if the user has logged in before from the same address as in the field Address
	UserAgent  string // User-Agent header of the device that wants to log in
	DeviceName string // name of the device, as plain text of at most 64 characters
	Client     string // name of the app on the device, as the app reports it
	Match      int    // number from 10 to 99 that the device shows and that the user must choose in the chat with the bot; 0 unless it is a DeviceCode
	User       int32  // id of the user whom the login code logs in; 0 = not known yet
	State      CodeState
	Expires    time.Time
	Scope      Scope // what the device asks for, or less if the user has chosen so; the catalog stores "" as ScopeAll
	Profile    int32 // the profile that the user has chosen for an AppCode; 0 = the user themself

	Network Network // of the device that has asked for a BareCode or a DeviceCode
}

// MayBeStranger reports whether the device is neither at home nor at an address from which the user has logged in before.
func (c LoginCode) MayBeStranger() bool {
	return c.Network == UnknownNetwork || (c.Network == PublicNetwork && !c.KnownPlace)
}

// Typed is a login code that the bot made for a user and that somebody has typed on a device. The
// bot must now ask the user in the private chat with the id Chat whether the login is theirs.
type Typed struct {
	LoginCode
	Chat int64
}

// Session is a user's login on a device.
type Session struct {
	ID         int32
	User       int32
	Salt       []byte      // 32 random bytes; the session's refresh tokens are computed from them and a secret
	Generation int         // number of the session's newest refresh token, counted from 1
	Hash       []byte      // SHA-256 of the session's newest refresh token, or of the only token of another project's app
	Rotated    []time.Time // the latest times when the session's refresh token was replaced by a new one, newest first
	DeviceName string
	Client     string
	Address    string
	// Kind is the kind of the login code that began the session. It is "" after a login link of the bot and in a Mini
	// App, and AppCode also if an app password began the session.
	Kind     CodeKind
	Created  time.Time
	LastSeen time.Time
	Expires  time.Time
	Revoked  time.Time // when the session was ended before it expired; zero = it was not ended
	Scope    Scope     // never changes; the catalog stores "" as ScopeAll
	Profile  int32     // the profile that the session uses; 0 = the user themself
	Child    bool      // true = Profile is a child's, so the session can only watch, whatever its Scope is
	TokenID  int32     // names the session in its access tokens and tickets, and changes with Profile or Child; 0 = the same as ID
	AutoLock AutoLock

	// Only sessions of the kind AppCode have these fields.
	Device     int32  // names the device in the ids of items; the next login of the device takes it over
	DeviceHash []byte // SHA-256 of the id that the app has sent for its device; nil = it has sent none
	Password   int32  // the app password that began the session; 0 = a login code began it
}

// AutoLock says whether a login session locks by itself when it has no open page. It is "" until the session's app has said so.
type AutoLock string

const (
	AutoLockOn  AutoLock = "on"
	AutoLockOff AutoLock = "off"
)

// LeaveState says how a user has answered a LeaveRequest. The catalog stores these texts.
type LeaveState string

const (
	LeaveAsked   LeaveState = "asked"
	LeaveAllowed LeaveState = "allowed"
	LeaveDenied  LeaveState = "denied"
)

// LeaveRequest is the request of a login session to leave a child's profile while its user has no PIN.
type LeaveRequest struct {
	Session int32
	Number  int32 // counts the requests of the session, so that the button of an earlier question answers no later one
	To      int32 // the wanted profile; 0 = the user themself
	State   LeaveState
	Expires time.Time
}

// LeaveQuestion is what the bot needs to ask about a LeaveRequest.
type LeaveQuestion struct {
	Session int32  `json:"session"`
	Number  int32  `json:"number"`
	Device  string `json:"device"`
	From    string `json:"from"` // name of the child's profile
	To      string `json:"to"`   // name of the wanted profile; "" = the user themself
}

// Profile is somebody who watches with the logins of a user, and has own progress, favourites and languages.
type Profile struct {
	ID   int32 // no user has the same id
	User int32
	Name string
	// Folders has the folders that were chosen for a child, in ascending order. A folder stays in the list
	// when the user no longer sees it.
	Folders []int32
	MaxAge  *int // a child sees the works that are rated for this age; nil = ratings do not count
}

// IsChild reports whether the profile sees only a part of the user's library, and can only watch.
func (p Profile) IsChild() bool { return len(p.Folders) > 0 || p.MaxAge != nil }

// ProfileChange has the new values for a profile. A field that is nil does not change.
type ProfileChange struct {
	Name    *string
	Folders *[]int32
	MaxAge  **int
}

// AppPassword lets a program act for a user without a login session: for example a media player
// that supports only a user name and a password, or a script that uploads files.
type AppPassword struct {
	ID      int32
	User    int32
	Name    string
	Created time.Time
	Scope   Scope
	Profile int32 // 0 = the user themself
	Child   bool  // true = Profile is a child's; lists do not set it
}

// CodeClaim identifies the login code that a device asks about: by DeviceHash or, if DeviceHash is
// nil, by the other three fields.
type CodeClaim struct {
	DeviceHash               []byte // SHA-256 of the secret device_code that the device got with the login code
	Code, Address, UserAgent string
}

// SetupStart is how the parameter of /start begins in the link that the guided set-up shows.
const SetupStart = "setup_"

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
	Chosen    bool   // true = the person is allowed, and is People.Chosen
}

// JoinDecision is an administrator's change of the state of a JoinRequest.
type JoinDecision struct {
	Request  int32
	From, To JoinState // the decision counts only if the request still has the state From
	By       string    // name of the administrator
	Notify   []int64   // Telegram ids of the other administrators, whom the bot tells the result

	// If the request is allowed afterwards, the person gets the folders in Shares, which belong to the user Owner. The
	// value says whether the person may add to the folder.
	Owner  int32
	Shares map[int32]bool
}

// Everybody is the only id in People.Users if AUTH_USERS is "*".
const Everybody int64 = -1

// People says who may use a library, and who administers it. All numbers are Telegram ids. The zero value admits nobody.
type People struct {
	Users  []int64 `json:"users"`  // AUTH_USERS
	Admins []int64 `json:"admins"` // ADMIN_USERS
	Joined []int64 `json:"joined"` // those whose join requests are allowed
	// Chosen is the administrator while the settings name none: the creator of the storage channel, or the person
	// who has sent the code from the log. 0 = not known yet.
	Chosen int64 `json:"chosen"`
}

// With returns the settings in p together with what a library's join requests say.
func (p People) With(requests []JoinRequest) People {
	p.Joined, p.Chosen = nil, 0
	for _, r := range requests {
		if r.State == JoinAllowed {
			p.Joined = append(p.Joined, r.Person.ID)
		}
		if r.Chosen {
			p.Chosen = r.Person.ID
		}
	}
	return p
}

// IsOpen reports whether everybody who finds the bot may use the library.
func (p People) IsOpen() bool { return len(p.Users) > 0 && p.Users[0] == Everybody }

// Allows reports whether a person may use the library.
func (p People) Allows(account int64) bool {
	return p.IsOpen() || slices.Contains(p.Users, account) || slices.Contains(p.Joined, account) ||
		(len(p.Users) == 0 && slices.Contains(p.Admins, account))
}

// Administrators returns those in ADMIN_USERS, or else the first of AUTH_USERS, or else the chosen one. It may be empty.
func (p People) Administrators() []int64 {
	switch {
	case len(p.Admins) > 0:
		return p.Admins
	case len(p.Users) > 0 && !p.IsOpen():
		return p.Users[:1]
	case p.Chosen != 0:
		return []int64{p.Chosen}
	}
	return nil
}

// IsAdmin reports whether a person is one of the Administrators.
func (p People) IsAdmin(account int64) bool { return slices.Contains(p.Administrators(), account) }
