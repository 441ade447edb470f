package bot

import (
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
)

// viewerCommands are the commands on the first page of /help.
var viewerCommands = []string{"myfiles", "folders", "login", "web"}

// help returns what a viewer needs. Its buttons lead to the rest.
func (b *Bot) help(l *texts.Language) teleplay.Outgoing {
	few := slices.DeleteFunc(menu(l), func(c teleplay.Command) bool { return !slices.Contains(viewerCommands, c.Name) })
	return teleplay.Outgoing{
		Text: l.T("Send me a title, an artist or an album to search for it, or any file to add it to your library.") +
			channelHint(l) + "\n" + commandLines(few),
		Buttons: [][]teleplay.Button{{{Text: l.T("All commands"), Data: "help_commands"}, {Text: l.T("Install the app"), Data: "help_app"}}},
	}
}

// helpPage returns a further page of /help, with a button that leads back.
func helpPage(l *texts.Language, text string) teleplay.Outgoing {
	return teleplay.Outgoing{Text: text, Buttons: [][]teleplay.Button{{{Text: l.T("◀ Back"), Data: "help"}}}}
}

func allCommands(l *texts.Language) string {
	return l.T("All commands:") + "\n" + commandLines(menu(l)) + "\n\n" +
		l.T("If you send a file whose name says nothing about it, your caption becomes its name.")
}

func commandLines(commands []teleplay.Command) string {
	var s strings.Builder
	for _, c := range commands {
		s.WriteString("\n/" + c.Name + " – " + c.Description)
	}
	return s.String()
}
