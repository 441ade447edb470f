package bot

import (
	"context"
	"errors"
	"slices"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// maxShownLinks is how many public links of each kind the message about a file names, so that it stays below Telegram's limit.
const maxShownLinks = 5

// fileLinks has the public links that open a file, wherever they were made, the newest first.
type fileLinks struct{ own, ofFolders []teleplay.Link }

// linksOf returns no links for a file of another person.
func (b *Bot) linksOf(ctx context.Context, user viewer, f teleplay.File) (links fileLinks, _ error) {
	if f.User != user.ID {
		return links, nil
	}
	all, err := b.o.Catalog.Links(ctx, user.ID)
	for _, l := range all {
		if l.File == f.ID {
			links.own = append(links.own, l)
		}
		if l.Folder == 0 || f.Folder == 0 {
			continue
		}
		if _, err := b.o.Catalog.FileIn(ctx, user.ID, l.Folder, f.ID); err == nil {
			links.ofFolders = append(links.ofFolders, l)
		} else if !errors.Is(err, teleplay.ErrNotFound) {
			return links, err
		}
	}
	return links, err
}

// describeLinks returns a paragraph for each link, the newest link of the file last.
func (b *Bot) describeLinks(l *texts.Language, links fileLinks) (text string) {
	for _, link := range links.ofFolders[:min(len(links.ofFolders), maxShownLinks)] {
		text += "\n\n" + l.T("A public link to the folder {name} opens this file too. You can revoke that link in the web app.",
			texts.Values{"name": safeText(link.Name)})
	}
	if len(links.own) > maxShownLinks {
		text += "\n\n" + l.T("Public links to this file: {number}. These are the newest ones.", texts.Values{"number": len(links.own)})
	}
	for _, link := range slices.Backward(links.own[:min(len(links.own), maxShownLinks)]) {
		who := l.T("Anyone with this link can open the file without logging in:")
		if link.Password != "" {
			who = l.T("Anyone with this link and its password can open the file:")
		}
		url := b.o.LinkURL(link)
		if url == "" {
			url = l.T("The link still works, but I can no longer show its address.")
		}
		text += "\n\n" + who + "\n" + url
	}
	return text
}

// shareFile makes a public link if the file has none that apps show, and returns the message about the file.
func (b *Bot) shareFile(ctx context.Context, user viewer, file int32) (teleplay.Outgoing, error) {
	if _, err := b.o.Share(ctx, user.ID, file); err != nil {
		return teleplay.Outgoing{}, err
	}
	return b.showFile(ctx, user, file)
}

// unshareFile ends all public links of a file. Those of its folders stay, because they open other files too.
func (b *Bot) unshareFile(ctx context.Context, user viewer, file int32) (teleplay.Outgoing, error) {
	f, err := b.ownFile(ctx, user, file)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	links, err := b.linksOf(ctx, user, f)
	if err != nil {
		return teleplay.Outgoing{}, err
	}
	for _, l := range links.own {
		if err := b.o.Catalog.DropLink(ctx, user.ID, l.ID); err != nil && !errors.Is(err, teleplay.ErrNotFound) { // another press may have ended it
			return teleplay.Outgoing{}, err
		}
	}
	return b.showFile(ctx, user, file)
}
