package app.teleplay.android

import android.os.Looper
import app.teleplay.core.store.SecretStore
import app.teleplay.core.testing.WAIT_LIMIT_MS
import org.robolectric.Shadows.shadowOf
import java.time.Duration
import java.util.concurrent.locks.LockSupport

/** Robolectric has no keystore. */
class TestApplication : TelePlayApplication() {
    override fun secrets() = object : SecretStore {
        override fun encrypt(plain: ByteArray) = plain

        override fun decrypt(encrypted: ByteArray) = encrypted
    }
}

/** Runs the main thread until [what] returns a value. Robolectric's clock follows the real one, because the network and the player have real threads. */
fun <T : Any> await(description: String, what: () -> T?): T {
    val until = System.nanoTime() + WAIT_LIMIT_MS * 1_000_000
    while (System.nanoTime() < until) {
        shadowOf(Looper.getMainLooper()).idleFor(Duration.ofMillis(10))
        what()?.let { return it }
        LockSupport.parkNanos(5_000_000)
    }
    throw AssertionError("$description: not within $WAIT_LIMIT_MS ms")
}
