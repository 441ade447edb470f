package app.teleplay.android

import android.app.Notification
import android.app.Service
import android.app.job.JobInfo
import android.app.job.JobParameters
import android.app.job.JobScheduler
import android.app.job.JobService
import android.content.ComponentName
import android.content.Context
import android.content.Intent
import android.net.NetworkCapabilities
import android.net.NetworkRequest
import android.os.Build
import android.os.IBinder
import android.os.PowerManager
import androidx.annotation.RequiresApi
import androidx.core.app.NotificationChannelCompat
import androidx.core.app.NotificationCompat
import androidx.core.app.NotificationManagerCompat
import androidx.core.content.ContextCompat
import app.teleplay.core.text.t
import kotlinx.coroutines.Job
import kotlinx.coroutines.delay
import kotlinx.coroutines.flow.conflate
import kotlinx.coroutines.flow.filterNotNull
import kotlinx.coroutines.flow.takeWhile
import kotlinx.coroutines.launch

private const val DOWNLOADS_ID = 2
private const val CHANNEL = "downloads"

/** Each progress keeps the processor awake this long. A download that only waits lets it sleep. */
private const val AWAKE_MS = 300_000L

/**
 * Core downloads by itself. The job, from Android 14 on, or else the service only keeps the process running. Android starts them only while
 * the app is visible.
 */
internal fun keepRunningForDownloads(context: Context) {
    if (Build.VERSION.SDK_INT >= 34) {
        // Unlike NETWORK_TYPE_ANY, this request also accepts a home network without the internet.
        val network = NetworkRequest.Builder().removeCapability(NetworkCapabilities.NET_CAPABILITY_NOT_VPN).build()
        val job = JobInfo.Builder(DOWNLOADS_ID, ComponentName(context, DownloadJob::class.java)).setUserInitiated(true).setRequiredNetwork(network)
        context.getSystemService(JobScheduler::class.java).schedule(job.build())
    } else {
        runCatching { ContextCompat.startForegroundService(context, Intent(context, DownloadService::class.java)) }
    }
}

@RequiresApi(34)
class DownloadJob : JobService() {
    private var work: Job? = null

    override fun onStartJob(parameters: JobParameters): Boolean {
        work = showDownloads({ setNotification(parameters, DOWNLOADS_ID, it, JOB_END_NOTIFICATION_POLICY_REMOVE) }) { jobFinished(parameters, false) }
        return true
    }

    override fun onStopJob(parameters: JobParameters): Boolean {
        work?.cancel()
        return true
    }
}

class DownloadService : Service() {
    private var work: Job? = null
    private val awake by lazy {
        getSystemService(PowerManager::class.java).newWakeLock(PowerManager.PARTIAL_WAKE_LOCK, "TelePlay:downloads").apply { setReferenceCounted(false) }
    }

    override fun onStartCommand(intent: Intent?, flags: Int, startId: Int): Int {
        fun show(notification: Notification) {
            awake.acquire(AWAKE_MS)
            if (runCatching { startForeground(DOWNLOADS_ID, notification) }.isFailure) stopSelf()
        }
        work?.cancel()
        work = showDownloads(::show) { stopSelf(startId) }
        return START_STICKY
    }

    override fun onDestroy() {
        awake.release()
        work?.cancel()
    }

    override fun onBind(intent: Intent): IBinder? = null
}

/** Shows the progress until no download is left. */
private fun Service.showDownloads(show: (Notification) -> Unit, onEnd: () -> Unit): Job {
    val app = teleplay.app // it sets the language
    val channel = NotificationChannelCompat.Builder(CHANNEL, NotificationManagerCompat.IMPORTANCE_LOW).setName(t("Downloads")).build()
    NotificationManagerCompat.from(this).createNotificationChannel(channel)
    val notification = NotificationCompat.Builder(this, CHANNEL)
        .setSmallIcon(android.R.drawable.stat_sys_download)
        .setContentIntent(openAppIntent())
        .setOngoing(true)
    show(notification.setContentTitle(t("Downloads")).build())
    return teleplay.scope.launch {
        app.runningDownload().conflate().takeWhile { it != null }.filterNotNull().collect { line ->
            show(notification.setContentTitle(line.title).setContentText(line.detail).setProgress(100, ((line.progress ?: 0f) * 100).toInt(), false).build())
            delay(1_000) // Android drops notifications that change more often
        }
        onEnd()
    }
}
