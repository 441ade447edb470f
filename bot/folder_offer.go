package bot

import (
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// This file lets an administrator share own folders with a person who has just been allowed. A folder's button
// only opens a question, because a double tap on Allow may press it.

// runOfferButton is runButton for an administrator's buttons that begin with "offer". The parameter n is a page or a folder.
func (b *Bot) runOfferButton(ctx context.Context, admin viewer, word string, request, n int32) (teleplay.Outgoing, error) {
	r, err := b.findRequest(ctx, request)
	switch {
	case err != nil:
		return teleplay.Outgoing{}, err
	case r.State != teleplay.JoinAllowed:
		return withHeading("Nothing was shared:", decisionMessage(r)), nil
	case word == "offer":
		return b.showFolderOffer(ctx, admin, r, int(n))
	}
	person, folders, err := b.offeredFolders(ctx, admin, r)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	f, member, _, err := b.findMember(ctx, admin, n, person.ID)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	page := max(0, slices.IndexFunc(folders, func(f teleplay.Folder) bool { return f.ID == n }))/itemsPerPage + 1
	var share *teleplay.Share
	switch word {
	case "offerfolder":
		return accessQuestion(nil, f, member, "offer", ":"+id(request)+":"+id(n), "offer:"+id(request)+":"+id(int32(page))), nil
	case "offerview", "offeradd":
		share = &teleplay.Share{Member: person.ID, CanAdd: word == "offeradd"}
	}
	if err := b.setShare(ctx, admin, n, person.ID, share); err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFolderOffer(ctx, admin, r, page)
}

// offeredFolders returns the allowed person as a user, and the administrator's own folders at the top of the library.
func (b *Bot) offeredFolders(ctx context.Context, admin viewer, r teleplay.JoinRequest) (person teleplay.User, folders []teleplay.Folder, err error) {
	if person, err = b.o.Catalog.UserByTelegram(ctx, r.Person.ID); errors.Is(err, teleplay.ErrNotFound) { // an earlier version has allowed the person
		person, err = b.o.Catalog.SaveUser(ctx, r.Person)
	}
	if err == nil {
		folders, err = b.o.Catalog.Folders(ctx, admin.ID, new(int32(0)))
	}
	return person, slices.DeleteFunc(folders, func(f teleplay.Folder) bool { return f.Access != teleplay.AccessOwner }), err
}

// showFolderOffer returns the decision with one page of the folders, each with what the person may do there.
func (b *Bot) showFolderOffer(ctx context.Context, admin viewer, r teleplay.JoinRequest, page int) (teleplay.Outgoing, error) {
	person, folders, err := b.offeredFolders(ctx, admin, r)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	m := describeRequest(r)
	if len(folders) == 0 {
		m.Text += "\n\nYou have no folder to share with this person yet. Make one with /newfolder, and tap Share in it."
	} else {
		m.Text += "\n\nWhich of your folders may this person see? Tap a folder to share it with everything in it. " +
			"To share only a subfolder, open it in /folders."
	}
	from, to, more := pageBounds(len(folders), page)
	for _, f := range folders[from:to] {
		shares, err := b.o.Catalog.Shares(ctx, admin.ID, f.ID)
		if err != nil {
			return teleplay.Outgoing{}, err
		}
		m.Buttons = append(m.Buttons, []teleplay.Button{{Text: offerLabel(f, shares, person.ID), Data: "offerfolder:" + id(r.ID) + ":" + id(f.ID)}})
	}
	m.Buttons = append(m.Buttons, pageButtons(nil, "offer:"+id(r.ID), page, more)...)
	m.Buttons = append(m.Buttons, allPeopleButton())
	return m, nil
}

// offerLabel names a folder, and what its shares allow a person.
func offerLabel(f teleplay.Folder, shares []teleplay.Share, person int32) string {
	name := shortName(safeText(f.Name))
	shares = slices.DeleteFunc(shares, func(s teleplay.Share) bool { return s.Member != 0 && s.Member != person })
	if len(shares) == 0 {
		return "📁 " + name
	}
	label := member{name: name, share: &teleplay.Share{CanAdd: shares[0].CanAdd || shares[len(shares)-1].CanAdd}}.label(nil)
	if shares[0].Member == 0 {
		label += " (shared with everybody)"
	}
	return label
}
