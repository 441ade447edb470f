package fake

import (
	"maps"
	"unicode/utf8"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/slicesx"
)

func tlCommands(list []command) []tg.BotCommand {
	return slicesx.Map(list, func(c command) tg.BotCommand { return tg.BotCommand{Command: c.Command, Description: c.Description} })
}

// checkScope returns an error unless a call is about a command menu for all users, because the fake Telegram has no
// other scopes. A language has the two letters of ISO 639-1; "" stands for all languages without a menu of their own.
func checkScope(s tg.BotCommandScopeClass, lang string) error {
	if _, ok := s.(*tg.BotCommandScopeDefault); !ok {
		return errNotImplemented
	}
	if lang != "" && (len(lang) != 2 || !consistsOf(lang, 2, "abcdefghijklmnopqrstuvwxyz")) {
		return refuse(400, "LANG_CODE_INVALID")
	}
	return nil
}

func (w *world) setBotCommands(c *call, r *tg.BotsSetBotCommandsRequest) (bin.Encoder, error) {
	if err := checkScope(r.Scope, r.LangCode); err != nil {
		return nil, err
	}
	if len(r.Commands) > 100 {
		return nil, refuse(400, "BOT_COMMANDS_TOO_MUCH")
	}
	list := []command{}
	for _, m := range r.Commands {
		if !consistsOf(m.Command, 32, "abcdefghijklmnopqrstuvwxyz0123456789_") {
			return nil, refuse(400, "BOT_COMMAND_INVALID")
		}
		if n := utf8.RuneCountInString(m.Description); n < 1 || n > 256 {
			return nil, refuse(400, "BOT_COMMAND_DESCRIPTION_INVALID")
		}
		list = append(list, command{m.Command, m.Description})
	}
	return w.setMenu(c, r.LangCode, list)
}

func (w *world) setMenu(c *call, lang string, list []command) (bin.Encoder, error) {
	err := w.change(func() error {
		b := w.db.bots.rows[c.account]
		menus := map[string][]command{} // readers may still use the old map
		maps.Copy(menus, b.Menus)
		switch {
		case lang == "":
			b.Commands = list
		case len(list) == 0:
			delete(menus, lang)
		default:
			menus[lang] = list
		}
		b.Menus = menus
		w.db.bots.put(b.ID, b)
		return nil
	})
	return &tg.BoolTrue{}, err
}

func (w *world) resetBotCommands(c *call, r *tg.BotsResetBotCommandsRequest) (bin.Encoder, error) {
	if err := checkScope(r.Scope, r.LangCode); err != nil {
		return nil, err
	}
	return w.setMenu(c, r.LangCode, []command{})
}

func (w *world) getBotCommands(c *call, r *tg.BotsGetBotCommandsRequest) (bin.Encoder, error) {
	if err := checkScope(r.Scope, r.LangCode); err != nil {
		return nil, err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	b := w.db.bots.rows[c.account]
	if r.LangCode != "" {
		return &tg.BotCommandVector{Elems: tlCommands(b.Menus[r.LangCode])}, nil
	}
	return &tg.BotCommandVector{Elems: tlCommands(b.Commands)}, nil
}
