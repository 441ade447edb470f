package app.teleplay.android

import android.content.Intent
import android.content.pm.PackageInstaller
import app.teleplay.core.run.updateFailed
import kotlinx.coroutines.cancel
import org.junit.After
import org.junit.Assert.assertEquals
import org.junit.Assert.assertNull
import org.junit.Test
import org.junit.runner.RunWith
import org.robolectric.RobolectricTestRunner
import org.robolectric.RuntimeEnvironment
import org.robolectric.Shadows.shadowOf
import org.robolectric.annotation.Config
import java.io.File

@RunWith(RobolectricTestRunner::class)
@Config(sdk = [35], application = TestApplication::class)
class InstallerTest {
    private val application = RuntimeEnvironment.getApplication().teleplay

    @After
    fun close() = application.scope.cancel()

    private fun status(code: Int) = Intent().putExtra(PackageInstaller.EXTRA_STATUS, code)

    @Test
    fun `Android gets an update for this package alone, asks the user, and its refusal is shown`() {
        val installer = application.device.installer
        assertNull(installer.describe(File("pom.xml")))
        installer.install(File("../../internal/apps/apk/testdata/teleplay.apk"))
        assertEquals(listOf(installer.installed().name), application.packageManager.packageInstaller.allSessions.map { it.appPackageName })

        InstallReceiver().onReceive(application, status(PackageInstaller.STATUS_PENDING_USER_ACTION).putExtra(Intent.EXTRA_INTENT, Intent("confirm")))
        assertEquals("confirm", shadowOf(application).nextStartedActivity.action)
        InstallReceiver().onReceive(application, status(PackageInstaller.STATUS_FAILURE_ABORTED))
        assertEquals(updateFailed, await("the notice") { application.app.state.value.notice }.text)
    }
}
