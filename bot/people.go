package bot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// Only administrators see the lists and the requests of this file, so these are not translated.

var everybodyAllowed = texts.New("AUTH_USERS is *, so everybody who finds me may use this library. " +
	"To decide who may join, remove that setting and restart TelePlay.")

var noSuchRequest = teleplay.Fail(teleplay.ErrNotFound, "", "This request no longer exists. Send /people to see the current list.")

// peopleCommand answers /people.
func (b *Bot) peopleCommand(ctx context.Context, user viewer) (teleplay.Outgoing, error) {
	switch {
	case b.people().IsOpen():
		return say(user.Text(everybodyAllowed)), nil
	case !b.isAdmin(user):
		m := say(user.T("Only administrators can allow and remove people. To invite somebody, ask the person to send me /start."))
		return b.withAdminCodeNote(user.Language, m), nil
	}
	return b.showPeople(ctx, 1)
}

// runPeopleButton does what a button about people is for, if an administrator has pressed it. The
// first argument is the id of a join request, or the number of a page for the button "people".
func (b *Bot) runPeopleButton(ctx context.Context, user viewer, word string, arguments []int32) (teleplay.Outgoing, error) {
	n := arguments[0]
	switch {
	case !b.isAdmin(user):
		return teleplay.Outgoing{}, unknownButton
	case b.people().IsOpen():
		return say(user.Text(everybodyAllowed)), nil
	}
	switch word {
	case "person":
		return b.showPerson(ctx, n)
	case "keepperson":
		r, err := b.findRequest(ctx, n)
		return decisionMessage(r), err
	case "joinyes":
		return b.decide(ctx, user, n, teleplay.JoinWaiting, teleplay.JoinAllowed)
	case "joinno":
		return b.decide(ctx, user, n, teleplay.JoinWaiting, teleplay.JoinRefused)
	case "allowperson":
		return b.decide(ctx, user, n, teleplay.JoinRefused, teleplay.JoinAllowed)
	case "removeperson":
		return b.decide(ctx, user, n, teleplay.JoinAllowed, teleplay.JoinRefused)
	case "offer", "offerfolder", "offerview", "offeradd", "offerend":
		return b.runOfferButton(ctx, user, word, n, arguments[1])
	}
	return b.showPeople(ctx, int(n))
}

// showPeople returns a message that lists the waiting, allowed and refused people. Each person has
// a button that opens the person's request.
func (b *Bot) showPeople(ctx context.Context, page int) (teleplay.Outgoing, error) {
	requests, err := b.readJoinRequests(ctx)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := say("These people have asked to join. Tap one to allow or remove the person.\n")
	if len(requests) == 0 {
		m = say("Nobody has asked to join. To invite somebody, ask the person to send me /start.")
	}
	from, to, more := pageBounds(len(requests), page)
	for i, r := range requests[from:to] {
		m.Text += fmt.Sprintf("\n%d. %s: ", from+i+1, r.State)
		m = appendAccount(appendCode(m, personName(r.Person)), r.Person, ", ")
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: fmt.Sprintf("%d. %s", from+i+1, personName(r.Person)), Data: "person:" + id(r.ID)}})
	}
	m.Buttons = append(m.Buttons, pageButtons(nil, "people", page, more)...)
	always, why := b.o.Allowed, "in AUTH_USERS"
	if len(always) == 0 {
		always, why = b.people().Administrators(), "administrators"
	}
	m.Text += fullNote(requests) + "\n\nAlways allowed, because they are " + why + ": " + strings.ReplaceAll(strings.Trim(fmt.Sprint(always), "[]"), " ", ", ")
	return m, nil
}

func (b *Bot) showPerson(ctx context.Context, request int32) (teleplay.Outgoing, error) {
	r, err := b.findRequest(ctx, request)
	m := personMessage(r)
	m.Buttons = append(m.Buttons, decisionMessage(r).Buttons...)
	return m, err
}

func (b *Bot) findRequest(ctx context.Context, request int32) (teleplay.JoinRequest, error) {
	requests, err := b.readJoinRequests(ctx)
	i := slices.IndexFunc(requests, func(r teleplay.JoinRequest) bool { return r.ID == request })
	if err != nil || i < 0 {
		return teleplay.JoinRequest{}, cmp.Or[error](err, noSuchRequest)
	}
	return requests[i], nil
}

// decide changes the state of a join request, unless somebody has changed it since the bot showed
// the button. In both cases the returned message says what counts now.
func (b *Bot) decide(ctx context.Context, admin viewer, request int32, from, to teleplay.JoinState) (teleplay.Outgoing, error) {
	if _, err := b.findRequest(ctx, request); err != nil { // an old button may be about a person who is an administrator by now
		return teleplay.Outgoing{}, err
	}
	r, changed, err := b.o.Catalog.DecideJoinRequest(ctx, teleplay.JoinDecision{
		Request: request, From: from, To: to,
		By:     personName(teleplay.Person{FirstName: admin.FirstName, LastName: admin.LastName}),
		Notify: slices.DeleteFunc(slices.Clone(b.people().Administrators()), func(id int64) bool { return id == admin.TelegramID }),
	})
	switch {
	case errors.Is(err, teleplay.ErrNotFound):
		return teleplay.Outgoing{}, noSuchRequest
	case err != nil:
		return teleplay.Outgoing{}, err
	case !changed:
		return withHeading("Nothing was changed, because this was already decided:", decisionMessage(r)), nil
	}
	b.o.Log.Info("an administrator decided whether a person may use the library", "administrator", admin.TelegramID, "user", r.Person.ID, "state", r.State)
	if r.State == teleplay.JoinAllowed {
		if m, err := b.showFolderOffer(ctx, admin, r, 1); err == nil { // otherwise the decision still counts, and its message has a button for this list
			return m, nil
		}
	}
	return decisionMessage(r), nil
}

// withWaitingNote adds to a message for an administrator how many people wait for an answer. The
// bot cannot write to an administrator who has never written to it, so the administrator may have
// missed their requests.
func (b *Bot) withWaitingNote(ctx context.Context, user viewer, m teleplay.Outgoing) (teleplay.Outgoing, error) {
	if !b.isAdmin(user) || b.people().IsOpen() {
		return b.withAdminCodeNote(user.Language, m), nil
	}
	requests, err := b.readJoinRequests(ctx)
	if n := countWaiting(requests); n == 1 {
		m.Text += "\n\nYou have 1 request to join. Send /people to answer."
	} else if n > 1 {
		m.Text += fmt.Sprintf("\n\nYou have %d requests to join. Send /people to answer.", n)
	}
	return m, err
}

// fullNote returns a paragraph for administrators if the bot accepts no further join requests, and
// otherwise "".
func fullNote(requests []teleplay.JoinRequest) string {
	if n := countWaiting(requests); n >= maxWaitingRequests {
		return fmt.Sprintf("\n\n%d people are waiting. I accept no further requests until you answer one of them.", n)
	}
	return ""
}

// personMessage returns a message that shows a join request to an administrator, with the buttons
// that change its state.
func personMessage(r teleplay.JoinRequest) teleplay.Outgoing {
	m := describeRequest(r)
	switch r.State {
	case teleplay.JoinWaiting:
		m.Text += "\n\nEverybody can choose any name in Telegram. Press Allow only if you expect this request."
		m.Buttons = [][]teleplay.Button{{{Text: "Allow", Data: "joinyes:" + id(r.ID)}, {Text: "No", Data: "joinno:" + id(r.ID)}}}
	case teleplay.JoinAllowed:
		m.Text += "\n\nRemove ends this person's access within a minute. It deletes no files."
		m.Buttons = [][]teleplay.Button{{{Text: "Remove", Data: "removeperson:" + id(r.ID)}}}
	case teleplay.JoinRefused:
		m.Buttons = [][]teleplay.Button{{{Text: "Allow", Data: "allowperson:" + id(r.ID)}}}
	}
	return m
}

// admittedMessage returns the question to an administrator about a person whom an upgrade or an import has allowed.
func admittedMessage(r teleplay.JoinRequest) teleplay.Outgoing {
	m := describeRequest(r)
	m.Text += "\n\nThis person came while the library was open to everybody. New people must now ask you. May this person stay? Remove deletes no files."
	m.Buttons = [][]teleplay.Button{{{Text: "Keep", Data: "keepperson:" + id(r.ID)}, {Text: "Remove", Data: "removeperson:" + id(r.ID)}}}
	return m
}

// decisionMessage returns a message that tells an administrator what was decided. It has no button
// that changes the decision, because a double tap would press it.
func decisionMessage(r teleplay.JoinRequest) teleplay.Outgoing {
	m := describeRequest(r)
	if r.State == teleplay.JoinAllowed {
		m.Buttons = [][]teleplay.Button{{{Text: "Share folders", Data: "offer:" + id(r.ID) + ":1"}}}
	}
	m.Buttons = append(m.Buttons, allPeopleButton())
	return m
}

func allPeopleButton() []teleplay.Button {
	return []teleplay.Button{{Text: "All people", Data: "people:1"}}
}

// describeRequest returns a message with the person and the state of a join request.
func describeRequest(r teleplay.JoinRequest) teleplay.Outgoing {
	m := appendCode(teleplay.Outgoing{}, personName(r.Person))
	m.Text += map[teleplay.JoinState]string{
		teleplay.JoinWaiting: " wants to join.",
		teleplay.JoinAllowed: " may use the library.",
		teleplay.JoinRefused: " may not use the library.",
	}[r.State]
	m = appendAccount(m, r.Person, "\n")
	if r.DecidedBy != "" {
		m.Text += "\nDecided by "
		m = appendCode(m, shortName(oneLine(r.DecidedBy)))
	}
	return m
}

// personName returns the name of a person as one short line. The person has chosen this text.
func personName(p teleplay.Person) string {
	return cmp.Or(shortName(oneLine(p.FirstName+" "+p.LastName)), "A person without a name")
}

// appendAccount adds the username and the Telegram id of a person to a message, each after the
// separator. Unlike the name, they belong to only one account.
func appendAccount(m teleplay.Outgoing, p teleplay.Person, separator string) teleplay.Outgoing {
	m.Text += separator
	if p.Username == "" {
		m.Text += "no username"
	} else {
		m = appendCode(m, "@"+shortName(oneLine(p.Username)))
	}
	m.Text += fmt.Sprintf("%sTelegram id %d", separator, p.ID)
	return m
}
