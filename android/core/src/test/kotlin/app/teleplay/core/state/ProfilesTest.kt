package app.teleplay.core.state

import app.teleplay.core.api.Folder
import app.teleplay.core.api.Order
import app.teleplay.core.api.Problem
import app.teleplay.core.api.Profile
import app.teleplay.core.api.Query
import app.teleplay.core.api.Tokens
import app.teleplay.core.api.Work
import app.teleplay.core.api.WorkFilter
import app.teleplay.core.api.WorkKind
import app.teleplay.core.player.EngineCommand
import app.teleplay.core.player.PlayerEvent
import app.teleplay.core.screen.AccountsDialog
import app.teleplay.core.screen.FolderScreen
import app.teleplay.core.screen.HomeScreen
import app.teleplay.core.screen.LoginScreen
import app.teleplay.core.screen.PinEvent
import app.teleplay.core.screen.PinScreen
import app.teleplay.core.screen.PlayerScreen
import app.teleplay.core.screen.ProfilesScreen
import app.teleplay.core.screen.SearchScreen
import app.teleplay.core.screen.ServerScreen
import app.teleplay.core.screen.SettingsScreen
import app.teleplay.core.screen.WallScreen
import app.teleplay.core.screen.WorkScreen
import app.teleplay.core.store.Account
import app.teleplay.core.store.History
import app.teleplay.core.store.Preferences
import app.teleplay.core.store.StoredLogin
import app.teleplay.core.testing.Driver
import app.teleplay.core.testing.episode
import app.teleplay.core.testing.film
import app.teleplay.core.testing.sampleAccount
import app.teleplay.core.testing.sampleAdult
import app.teleplay.core.testing.sampleChild
import app.teleplay.core.testing.sampleFamily
import app.teleplay.core.testing.sampleHome
import app.teleplay.core.testing.sampleServer
import app.teleplay.core.testing.song
import app.teleplay.core.testing.table
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNotNull
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.TestFactory
import kotlin.random.Random

class ProfilesTest {
    private val child = sampleFamily.copy(profile = sampleChild, watchOnly = true)
    private val other = Account(sampleServer, 2, "Guest")
    private val lastNight = episode(3).copy(startAt = 900)

    private fun driver(vararg accounts: Account, isTv: Boolean = true) =
        Driver(isTv, accounts.toList()) { if (it == Query.Home) sampleHome.copy(continueWatching = listOf(lastNight)) else null }

    private val Driver.screen get() = state.top.screen::class.simpleName
    private val Driver.screens get() = state.stack.map { it.screen }
    private val Driver.requests get() = effectsOf<ServerEffect.SwitchProfile>()

    private fun Driver.typePin(pin: String) = apply { pin.forEach { tap("$it") } }.tap("Done")

    /** Does what the server does with the last request. */
    private fun Driver.accept(): Driver {
        val account = checkNotNull(state.account)
        val profile = account.profiles.find { it.id == requests.last().profileId }
        return send(ProfileEvent.Switched(requests.last(), account.copy(profile = profile, watchOnly = profile?.child == true, awaitsPin = false)))
    }

    private fun Driver.refuse(problem: Problem) = send(ProfileEvent.NotSwitched(requests.last(), problem))

    private fun Driver.leaveFor(ms: Long) = send(AppEvent.Visible(false)).wait(ms)

    @TestFactory
    fun `last night's episode plays after at most two presses, without a request for a profile`() = table(
        "no profiles" to (sampleAccount to "Ok"),
        "the person" to (sampleFamily.copy(hasPin = false) to "Ok Ok"),
        "an adult's profile" to (sampleFamily.copy(hasPin = false, profile = sampleAdult) to "Ok Ok"),
        "a child, also with a PIN" to (child to "Ok Ok"),
    ) { _, (account, keys) ->
        val driver = driver(account).send(ProfileEvent.Opened(null)).press(keys)
        assertEquals(Triple(lastNight.id, 900_000L, true), driver.playback.run { Triple(file.id, positionMs, playing) })
        assertEquals(emptyList<Effect>(), driver.requests)
    }

    @Test
    fun `a phone asks who is watching only after a child, or if it is shared`() {
        fun first(account: Account, shared: Boolean) = initialState(false, listOf(account), Preferences(shared = shared)).top.screen
        assertEquals(
            listOf(HomeScreen, ProfilesScreen(), ProfilesScreen(), HomeScreen),
            listOf(first(sampleFamily, false), first(child, false), first(sampleFamily, true), first(sampleAccount, true)),
        )
        val phone = driver(sampleFamily, isTv = false).open(SettingsScreen).tap("Ask who is watching").tap("Switch profile")
        assertEquals(true to listOf("Parent", "Mia", "Grandpa", "Ben", "Accounts"), phone.state.preferences.shared to phone.titles)
        assertFalse("Switch profile" in driver(sampleAccount).open(AccountsDialog).titles)
    }

    @TestFactory
    fun `what a choice needs if a PIN is set`() = table(
        "Parent Parent" to "PIN",
        "Parent Grandpa" to "PIN",
        "Parent Mia" to "server",
        "Mia Mia" to "nothing",
        "Mia Ben" to "PIN",
        "Mia Grandpa" to "PIN",
        "Mia Parent" to "PIN",
    ) { names, expected ->
        val (from, to) = names.split(' ')
        val driver = driver(if (from == "Mia") child else sampleFamily)
        assertEquals(from, driver.focused)
        driver.tap(to)
        assertEquals(expected, mapOf("PinScreen" to "PIN", "ProfilesScreen" to "server", "HomeScreen" to "nothing")[driver.screen])
        if (expected == "PIN") driver.typePin("1234")
        if (expected != "nothing") driver.accept()
        assertEquals(to to listOf(HomeScreen), driver.state.account?.shownName to driver.state.stack.map { it.screen })
    }

    @Test
    fun `the PIN is typed with arrows or number keys, and a wrong one or a missing server changes nothing`() {
        val driver = driver(child).press("Left Ok").press("Ok Up Ok Left Ok Down Down Down Ok Right Ok Right Ok")
        assertEquals("The PIN has 4 to 8 digits.", driver.state.page.text)
        driver.press("Up Ok Down Ok Ok")
        assertEquals(listOf(ServerEffect.SwitchProfile(null, "5209")), driver.requests)
        assertEquals("The PIN is wrong. Try again.", driver.refuse(Problem(Problem.Kind.Refused, "", "wrong_pin")).state.page.text)
        driver.press("Up").send(*Array(9) { PinEvent.Digit(it, byNumberKey = true) }).press("Ok")
        assertEquals("01234567", driver.requests.last().pin)
        assertFalse("01234567" in "${driver.state} ${driver.requests}")
        assertTrue(driver.refuse(Problem.unreachable()).state.page.text.orEmpty().startsWith("Only the server can check the PIN."))
        assertEquals(child to "ProfilesScreen", driver.press("Back").run { state.account to screen })
    }

    @Test
    fun `a PIN that the app has not known of is asked for`() {
        val driver = driver(child.copy(hasPin = false))
        assertTrue(driver.state.page.text.orEmpty().startsWith("Without a PIN"))
        driver.tap("Parent").refuse(Problem(Problem.Kind.Refused, "", "pin_required")).typePin("1234").accept()
        assertEquals("Parent" to "HomeScreen", driver.state.account?.shownName to driver.screen)
    }

    @Test
    fun `no sequence of keys and links opens an adult's library or another account without the server`() {
        val links = listOf(playLink(sampleFamily, 1), playLink(other, 1), "teleplay://server?address=http://192.168.1.9").map(AccountEvent::OpenLink)
        val keys = (Key.entries + List(4) { listOf(Key.Ok, Key.Down, Key.Right, Key.Up) }.flatten()).map(AppEvent::Pressed)
        for (seed in 1..12) {
            val random = Random(seed)
            val start = if (seed % 2 == 0) child else sampleFamily
            val driver = driver(start, other, isTv = seed % 4 < 2).apply { if (!start.isChild && !state.isTv) open(SettingsScreen).tap("Ask who is watching") }
            driver.send(ProfileEvent.Opened(null))
            repeat(300) {
                driver.send((keys + links).random(random))
                if (driver.requests.isNotEmpty()) driver.refuse(Problem.unreachable()).effects.clear()
                assertEquals(start, driver.state.account, "seed $seed")
                assertTrue(driver.state.stack.none { it.screen is LoginScreen || it.screen is ServerScreen }, "seed $seed")
                assertTrue(
                    start.isChild || driver.state.stack.all {
                        it.screen.run { this is ProfilesScreen || this is PinScreen || this is Dialog }
                    },
                    "seed $seed",
                )
                assertEquals(emptyList<Effect>(), driver.effectsOf<ServerEffect.Play>(), "seed $seed")
            }
        }
    }

    @TestFactory
    fun `switching, adding and removing accounts needs the PIN, and the login stays the child's`() = table(
        "Switch or add a person, Guest" to "Guest HomeScreen",
        "Switch or add a person, Add a person" to "Mia LoginScreen",
        "Switch or add a person, Add a server" to "Mia ServerScreen",
        "Log out, Log out" to "Guest HomeScreen",
    ) { taps, expected ->
        fun asking() = driver(child, other).press("Ok").open(SettingsScreen).apply { taps.split(", ").forEach { tap(it) } }.typePin("1234")
        assertEquals(listOf(ServerEffect.SwitchProfile(sampleChild.id, "1234")), asking().effects)
        assertEquals(expected, asking().accept().run { "${state.account?.shownName} $screen" })
        assertEquals("Mia SettingsScreen", asking().press("Back").accept().run { "${state.account?.shownName} $screen" })
    }

    @Test
    fun `the position of a song is saved before the switch, and nothing of the profile stays`() {
        val driver = Driver(false, listOf(sampleFamily)) { null }.answer(Query.Home, sampleHome).send(AccountEvent.Restored(History(listOf("horror")), null))
        driver.play(song(1), 9_000).press("Back").open(ProfilesScreen()).tap("Mia").accept()
        assertEquals(listOf("SaveProgress", "Stop", "SwitchProfile", "Connect"), driver.effects.map { it::class.simpleName })
        assertEquals(History() to emptyMap<Query, Answer>(), driver.state.history to driver.state.answers)
    }

    @Test
    fun `after the end of a login with a PIN, no account opens until somebody logs in`() {
        val driver = driver(child, other).press("Ok").send(AccountEvent.SessionEnded).press("Back").send(AccountEvent.OpenLink(playLink(other, 7)))
        assertEquals(null to "ServerScreen", driver.state.account to driver.screen)
        driver.send(AccountEvent.LoggedIn(StoredLogin(sampleFamily, Tokens("a", "r"))))
        assertEquals(listOf(sampleFamily, other), driver.state.accounts)
        assertEquals(listOf(true, false), driver.effectsOf<AccountEffect.SetLocked>().map { it.locked })
        assertEquals(other, driver(child.copy(hasPin = false), other).send(AccountEvent.SessionEnded).state.account)
    }

    @Test
    fun `other limits close the screens of a child, and another name does not`() {
        val saved = driver(child).press("Ok").open(SearchScreen("night")).run { state.snapshot(now) }
        fun after(profile: Profile): List<String?> {
            val changed = child.copy(profile = profile)
            val running = driver(child).press("Ok").open(SearchScreen("night")).send(AccountEvent.Updated(changed))
            val restarted = reduce(initialState(true, listOf(changed), Preferences()), ProfileEvent.Opened(saved), running.now)
            return listOf(running.screen, restarted.state.top.screen::class.simpleName).distinct()
        }
        assertEquals(listOf("ProfilesScreen"), after(sampleChild.copy(maxAge = 6)))
        assertEquals(listOf("ProfilesScreen"), after(sampleChild.copy(folderIds = setOf(3))))
        assertEquals(listOf("SearchScreen"), after(sampleChild.copy(name = "Maria")))
    }

    @Test
    fun `a screen under a dialog stops waiting when the server has answered`() {
        val choosing = driver(child.copy(hasPin = false)).tap("Parent").press("Back").refuse(Problem.unreachable())
        assertEquals(Problem.unreachable().message, choosing.state.notice?.text)
        assertEquals(2, choosing.press("Back").tap("Parent").requests.size)
        fun covered() = driver(child).send(ProfileEvent.WithPin(AppEvent.Tick)).typePin("1234").open(AccountsDialog)
        for (driver in listOf(covered().refuse(Problem.unreachable()), covered().accept())) {
            assertEquals("5678", driver.press("Back").typePin("5678").requests.last().pin)
        }
    }

    @Test
    fun `without the server, the PIN's screen names the way out`() {
        val text = driver(child).tap("Parent").typePin("1234").refuse(Problem.unreachable()).state.page.text
        assertTrue(text.orEmpty().endsWith("clear the app's data in Android's settings."))
    }

    @Test
    fun `a link plays as the profile that it names`() {
        fun open(account: Account, link: String) = driver(account, other).send(AccountEvent.OpenLink(link))
        fun Driver.played() = effectsOf<ServerEffect.Play>().singleOrNull()?.let { state.account?.shownName }
        assertEquals("Mia", open(child, playLink(child, 7)).played())
        assertEquals("Mia", open(sampleFamily, playLink(child, 7)).apply { assertNull(played()) }.accept().played())
        for ((current, named) in listOf(child to sampleFamily, sampleFamily to sampleFamily, child to other)) {
            assertEquals(named.name, open(current, playLink(named, 7)).apply { assertNull(played()) }.typePin("1234").accept().played())
        }
        assertNotNull(open(child, playLink(child.copy(profile = Profile(99, "Deleted")), 7)).state.notice)
    }

    @Test
    fun `the question returns after five minutes away and after the app was closed, but does not stop music`() {
        fun open() = driver(sampleFamily).press("Ok").typePin("1234").accept()
        assertEquals("HomeScreen", open().wait(3_600_000).leaveFor(299_000).send(AppEvent.Visible(true)).screen)
        assertEquals("ProfilesScreen", open().leaveFor(1_000).send(ProfileEvent.Opened(null)).screen)
        assertEquals("PinScreen", open().leaveFor(300_000).send(AccountEvent.OpenLink(playLink(sampleFamily, 7)), AppEvent.Visible(true)).screen)
        val music = open().play(song(1)).press("Pause").leaveFor(300_000).press("Play").send(AppEvent.Visible(true))
        assertEquals(listOf(ProfilesScreen()) to true, music.screens to music.playback.playing)
        assertEquals("PinScreen", music.press("Ok").screen)
        val film = open().play(film(1)).leaveFor(300_000).apply { effects.clear() }.send(AppEvent.Visible(true))
        assertEquals("ProfilesScreen" to listOf(EngineCommand.Stop), film.screen to film.effects)
    }

    @Test
    fun `the question appears with the first profile, goes with the last, and returns if the server has another profile`() {
        val driver = driver(sampleAccount)
        assertEquals("ProfilesScreen", driver.send(AccountEvent.Updated(sampleFamily)).screen)
        assertEquals("HomeScreen", driver.send(AccountEvent.Updated(sampleAccount)).screen)
        assertEquals("PlayerScreen", driver.play(film(1)).send(AccountEvent.Updated(sampleFamily)).screen)
        assertEquals("ProfilesScreen", driver(child, isTv = false).press("Ok").send(AccountEvent.Updated(sampleFamily)).screen)
    }

    @Test
    fun `a film that was started in the background of a phone ends at the question`() {
        val phone = driver(sampleFamily, isTv = false).open(SettingsScreen).tap("Ask who is watching").play(film(1))
        phone.leaveFor(300_000).press("Play").status(7_000).send(AppEvent.Visible(true))
        assertEquals(listOf(ProfilesScreen()) to null, phone.screens to phone.state.playback)
        assertEquals(7.0, phone.effectsOf<ServerEffect.SaveProgress>().last().report.position)
    }

    @Test
    fun `the first profile closes a page and a paused film on a television, but not on a personal phone`() {
        val added = AccountEvent.Updated(sampleFamily)
        assertEquals(listOf(ProfilesScreen()), driver(sampleAccount).open(SettingsScreen).send(added).screens)
        val film = driver(sampleAccount).play(film(1)).leaveFor(1_000).send(AppEvent.Visible(true)).apply { effects.clear() }.send(added)
        assertEquals(listOf(ProfilesScreen()) to listOf(EngineCommand.Stop), film.screens to film.effects)
        assertEquals("SettingsScreen", driver(sampleAccount, isTv = false).open(SettingsScreen).send(added).screen)
    }

    @Test
    fun `after Switch profile, an adult's profile opens again only with the PIN`() {
        fun Driver.switching() = open(SettingsScreen).tap("Switch profile")
        val parent = driver(sampleFamily).press("Ok").typePin("1234").accept().switching()
        assertEquals(listOf(ProfilesScreen()), parent.screens)
        assertEquals("PinScreen", parent.press("Ok").screen)
        for (account in listOf(child, sampleFamily.copy(hasPin = false))) {
            assertEquals("SettingsScreen", driver(account).press("Ok").switching().press("Back").screen)
        }
    }

    @TestFactory
    fun `an account with a PIN asks for it when the user comes from another account, also after a restart`() = table(
        "a switch" to AccountEvent.Switch(sampleFamily),
        "a logout" to AccountEvent.LogOut,
        "the end of a login" to AccountEvent.SessionEnded,
        "a link" to AccountEvent.OpenLink(playLink(sampleFamily, 7)),
    ) { _, event ->
        val phone = driver(other, sampleFamily, isTv = false).send(event)
        assertEquals(false to emptyList<Effect>(), phone.state.isOpen to phone.effectsOf<ServerEffect.Play>())
        val restarted = driver(checkNotNull(phone.effectsOf<AccountEffect.Connect>().single().account), isTv = false)
        assertEquals(listOf(HomeScreen), restarted.tap("Parent").typePin("1234").accept().screens)
    }

    @Test
    fun `a guest can switch back without the PIN, and a login needs none`() {
        val parent = sampleAccount.copy(hasPin = true)
        val tv = driver(other, parent).open(AccountsDialog).tap("Parent")
        assertEquals("PinScreen", tv.press("Ok").screen)
        assertEquals(other to "HomeScreen", tv.press("Back").tap("Accounts").tap("Guest").run { state.account to screen })
        assertEquals(parent to "HomeScreen", tv.send(AccountEvent.LoggedIn(StoredLogin(parent, Tokens("a", "r")))).run { state.account to screen })
    }

    @Test
    fun `a restored player reports a position only after the user has played or moved it`() {
        val saved = driver(sampleAccount).play(film(1), 60_000).run { state.snapshot(now) }
        fun reported(use: Driver.() -> Unit): List<Double> {
            val driver = driver(sampleAccount).apply { state = state.copy(seenAt = null) }.wait(86_400_000).send(ProfileEvent.Opened(saved)).load()
            return driver.apply(use).send(PlayerEvent.Stop).effectsOf<ServerEffect.SaveProgress>().map { it.report.position }.distinct()
        }
        assertEquals(emptyList<Double>(), reported {})
        assertEquals(listOf(63.0), reported { press("Play").status(63_000) })
        assertEquals(listOf(90.0), reported { send(PlayerEvent.SeekTo(90_000)).status(90_000) })
    }

    @Test
    fun `the screens return after the end of the process, but only for their profile and not after a long absence`() {
        val screens = listOf(
            SearchScreen("night"),
            FolderScreen(Folder(1, "Films"), Order.Newest),
            WallScreen(WorkFilter(WorkKind.Series, genre = "Drama")),
            WorkScreen(Work(5, WorkKind.Series, "Harbour"), season = 2),
        )
        val before = driver(child).press("Ok").apply { screens.forEach(::open) }.play(film(1), 60_000).open(AccountsDialog)
        val saved = SavedState(before.state.snapshot(before.now)).encode()
        fun restart(account: Account, afterMs: Long, text: String = saved) =
            reduce(initialState(true, listOf(account), Preferences()), ProfileEvent.Opened(SavedState.decode(text).snapshot), before.now + afterMs).state
        val restored = restart(child, 1_000)
        assertEquals(listOf(HomeScreen) + screens + PlayerScreen, restored.stack.map { it.screen })
        assertEquals(60_000L to false, restored.playback?.run { positionMs to playing })
        for (state in listOf(restart(child, 300_000), restart(sampleFamily, 1_000), restart(child, 1_000, saved.replace("InFolder", "Unknown")))) {
            assertEquals(listOf(ProfilesScreen()), state.stack.map { it.screen })
        }
        assertNull(driver(sampleFamily).state.snapshot(0))
    }
}
