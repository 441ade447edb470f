package bot

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// member is a person who can get access to a shared folder.
type member struct {
	id    int32 // id of the user; 0 = everybody
	name  string
	share *teleplay.Share // nil = the folder is not shared with this member
}

// members returns a folder of the user, and its present and possible members: first everybody,
// then the other people by name. A person who is no longer allowed is listed while a share remains.
func (b *Bot) members(ctx context.Context, user viewer, folder int32) (f teleplay.Folder, list []member, err error) {
	shares, err := b.o.Catalog.Shares(ctx, user.ID, folder)
	if err != nil {
		return f, nil, err
	}
	others, err := b.o.Catalog.OtherUsers(ctx, user.ID)
	if err != nil {
		return f, nil, err
	}
	byMember := map[int32]*teleplay.Share{}
	for _, s := range shares {
		byMember[s.Member] = &s
	}
	list = []member{{0, user.T("Everybody"), byMember[0]}}
	for _, u := range others {
		if byMember[u.ID] != nil || b.isAllowed(teleplay.Person{ID: u.TelegramID}) {
			list = append(list, member{u.ID, shortName(userName(user.Language, u.Name())), byMember[u.ID]})
		}
	}
	f, err = b.o.Catalog.Folder(ctx, user.ID, folder)
	return f, list, err
}

func (m member) label(l *texts.Language) string {
	switch {
	case m.share == nil:
		return m.name
	case m.share.CanAdd:
		return "✅ " + l.Isolate(m.name) + ": " + l.TIn("a permission, after a name or Everybody", "may view and add")
	}
	return "✅ " + l.Isolate(m.name) + ": " + l.TIn("a permission, after a name or Everybody", "may view")
}

// showShares returns a message that shows the members of a folder, with a button for each possible
// member.
func (b *Bot) showShares(ctx context.Context, user viewer, folder int32, page int) (teleplay.Outgoing, error) {
	f, members, err := b.members(ctx, user, folder)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := say(user.T("Who may see the folder {name} and everything in it? Tap a name to change this.", texts.Values{"name": safeText(f.Name)}))
	if len(members) == 1 {
		m.Text += "\n\n" + user.T("Other people appear here after they have sent me /start and may use this library.")
	}
	from, to, more := pageBounds(len(members), page)
	for _, who := range members[from:to] {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: who.label(user.Language), Data: "sharewith:" + id(folder) + ":" + id(who.id)}})
	}
	m.Buttons = append(m.Buttons, pageButtons(user.Language, "sharefolder:"+id(folder), page, more)...)
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: user.T("Done"), Data: "folder:" + id(folder)}})
	return m, nil
}

// findMember returns a folder of the user and one of the results of members, with its index there.
func (b *Bot) findMember(ctx context.Context, user viewer, folder, who int32) (f teleplay.Folder, m member, at int, err error) {
	f, members, err := b.members(ctx, user, folder)
	if err != nil {
		return f, m, 0, err
	}
	if at = slices.IndexFunc(members, func(m member) bool { return m.id == who }); at < 0 {
		return f, m, 0, teleplay.Fail(teleplay.ErrNotFound, "", "This person does not use the library.")
	}
	return f, members[at], at, nil
}

// askAccess returns a message that asks the owner what one member may do in a folder.
func (b *Bot) askAccess(ctx context.Context, user viewer, folder, who int32) (teleplay.Outgoing, error) {
	f, member, _, err := b.findMember(ctx, user, folder, who)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := accessQuestion(user.Language, f, member, "share", ":"+id(folder)+":"+id(who), "sharefolder:"+id(folder))
	if who == 0 && b.people().IsOpen() {
		m.Text += "\n\n" + user.T("This library is open: everybody who finds this bot will see the folder.")
	}
	return m, nil
}

// accessQuestion asks what a member may do in a folder. The callback data of each answer begins with word, continues
// with "view", "add" or "end", and ends with the arguments.
func accessQuestion(l *texts.Language, f teleplay.Folder, member member, word, arguments, cancel string) teleplay.Outgoing {
	m := formatted(l.T("What may {person} do in the folder {name}?", texts.Values{"person": asCode(member.name), "name": safeText(f.Name)}))
	// Translators: "Everybody" is no name here, but all people of the library.
	if everybody := texts.New("What may Everybody do in the folder {name}?", texts.Values{"name": safeText(f.Name)}); member.id == 0 && l.Has(everybody) {
		m = say(l.Text(everybody)) // only English can use this word like a name
	}
	m.Text += " " + l.T("What others add will belong to you. Only you can rename, move or delete anything there.")
	m.Buttons = [][]teleplay.Button{{
		{Text: l.TIn("permission", "View"), Data: word + "view" + arguments},
		{Text: l.T("View and add"), Data: word + "add" + arguments},
	}}
	if member.share != nil {
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: l.T("Stop sharing"), Data: word + "end" + arguments}})
	}
	m.Buttons = append(m.Buttons, []teleplay.Button{{Text: l.T("Cancel"), Data: cancel}})
	return m
}

// changeShare replaces the share of a folder for one member, and shows the members; nil ends the share.
func (b *Bot) changeShare(ctx context.Context, user viewer, folder, who int32, share *teleplay.Share) (teleplay.Outgoing, error) {
	_, _, at, err := b.findMember(ctx, user, folder, who)
	if err == nil {
		err = b.setShare(ctx, user, folder, who, share)
	}
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showShares(ctx, user, folder, at/itemsPerPage+1)
}

func (b *Bot) setShare(ctx context.Context, user viewer, folder, who int32, share *teleplay.Share) error {
	b.sharing.Lock()
	defer b.sharing.Unlock()
	shares, err := b.o.Catalog.Shares(ctx, user.ID, folder)
	if err != nil {
		return err
	}
	shares = slices.DeleteFunc(shares, func(s teleplay.Share) bool { return s.Member == who })
	if share != nil {
		shares = append(shares, *share)
	}
	return b.o.Catalog.SetShares(ctx, user.ID, folder, shares)
}

// folderName returns the name of a folder for a list. The top folder of a share also has the name of its
// owner, because the user may have an own folder with the same name.
func folderName(l *texts.Language, f teleplay.Folder) string {
	if f.Shared && f.OwnerName != "" {
		return safeText(f.Name) + " (" + userName(l, f.OwnerName) + ")"
	}
	return safeText(f.Name)
}

// ownFile returns a file that the user may change. Old messages still have buttons for a file that the
// user has since moved into a shared folder.
func (b *Bot) ownFile(ctx context.Context, user viewer, file int32) (teleplay.File, error) {
	f, err := b.o.Catalog.File(ctx, user.ID, file)
	if err == nil && f.User != user.ID {
		err = teleplay.ErrOwnerOnly
	}
	return f, err
}
