package app.teleplay.android

import android.os.Build
import androidx.annotation.RequiresApi
import org.codehaus.mojo.animal_sniffer.SignatureChecker
import org.junit.Assert.assertEquals
import org.junit.Assert.assertTrue
import org.junit.Test
import org.objectweb.asm.ClassReader
import org.objectweb.asm.Opcodes
import org.objectweb.asm.tree.AbstractInsnNode
import org.objectweb.asm.tree.AnnotationNode
import org.objectweb.asm.tree.ClassNode
import org.objectweb.asm.tree.FieldInsnNode
import org.objectweb.asm.tree.IntInsnNode
import org.objectweb.asm.tree.JumpInsnNode
import org.objectweb.asm.tree.MethodInsnNode
import org.objectweb.asm.tree.MethodNode
import org.objectweb.asm.tree.analysis.Analyzer
import org.objectweb.asm.tree.analysis.BasicInterpreter
import org.objectweb.asm.tree.analysis.BasicValue
import java.io.File

private const val OLDEST = 23

/** The public API of the levels that sim/pom.xml lists. */
private val publicApis = checkNotNull(File("target/robolectric").listFiles { file -> file.extension == "signature" })
    .associate { it.name.split('-')[3].toInt() to SignatureChecker.loadClasses(it.inputStream()) }.toSortedMap()

private val platformNames = Regex("(android|com/android|dalvik|javax?|libcore|org/json|sun)/.*")
private val classes = HashMap<String, ClassNode?>()

private fun parse(bytes: ByteArray) = ClassNode().also { ClassReader(bytes).accept(it, ClassReader.SKIP_DEBUG) }

private fun bundledClass(name: String) = classes.getOrPut(name) { ClassLoader.getSystemResource("$name.class")?.readBytes()?.let(::parse) }

private val List<AnnotationNode>?.requiredLevel get() = orEmpty().find { it.desc.endsWith("/RequiresApi;") }?.values?.last() as Int? ?: OLDEST

/** Whether code may use a [member], like "length()I" or "size#I", on each device from this [level] on. A level without a list counts as the next one. */
private fun exists(owner: String, member: String, level: Int): Boolean {
    if (platformNames.matches(owner)) {
        val type = publicApis.tailMap(minOf(level, publicApis.lastKey())).values.first()[owner] ?: return false
        return member in type.signatures || (type.superInterfaces.orEmpty().toList() + listOfNotNull(type.superClass)).any { exists(it, member, level) }
    }
    val type = bundledClass(owner) ?: return owner.startsWith("[")
    val method = type.methods.find { it.name + it.desc == member }
    if (method != null) return maxOf(method.invisibleAnnotations.requiredLevel, type.invisibleAnnotations.requiredLevel) <= level
    return type.fields.any { "${it.name}#${it.desc}" == member } || (type.interfaces + type.superName).any { exists(it, member, level) }
}

/** The level that a comparison of SDK_INT with a number proves on the way [from] its jump [to] the next instruction. */
private fun provenLevel(from: AbstractInsnNode, to: AbstractInsnNode): Int {
    val number = (from.previous as? IntInsnNode)?.takeIf { (it.previous as? FieldInsnNode)?.name == "SDK_INT" }?.operand ?: return OLDEST
    return if (from is JumpInsnNode && from.opcode == if (to == from.label) Opcodes.IF_ICMPGE else Opcodes.IF_ICMPLT) number else OLDEST
}

/** The lowest level on which each instruction can run. */
private fun levelsIn(type: ClassNode, method: MethodNode): Map<Int, Int> {
    val following = HashMap<Int, MutableSet<Int>>()
    object : Analyzer<BasicValue>(BasicInterpreter()) {
        override fun newControlFlowEdge(from: Int, to: Int) = following.getOrPut(from, ::HashSet).plusAssign(to)

        override fun newControlFlowExceptionEdge(from: Int, to: Int) = true.also { newControlFlowEdge(from, to) }
    }.analyze(type.name, method)
    val levels = HashMap<Int, Int>()
    val waiting = ArrayDeque(listOf(0 to maxOf(type.invisibleAnnotations.requiredLevel, method.invisibleAnnotations.requiredLevel)))
    for ((at, level) in generateSequence(waiting::removeFirstOrNull).filter { (at, level) -> level < (levels[at] ?: Int.MAX_VALUE) }) {
        levels[at] = level
        following[at]?.forEach { waiting += it to maxOf(level, provenLevel(method.instructions[at], method.instructions[it])) }
    }
    return levels
}

private fun faultsIn(type: ClassNode): List<String> = type.methods.filter { it.instructions.size() > 0 }.flatMap { method ->
    levelsIn(type, method).mapNotNull { (at, level) ->
        val (owner, member) = when (val use = method.instructions[at]) {
            is MethodInsnNode -> use.owner to use.name + use.desc
            is FieldInsnNode -> use.owner to "${use.name}#${use.desc}"
            else -> return@mapNotNull null
        }
        "${method.name} of ${type.name} uses $owner.$member, which is no public API of level $level".takeUnless { exists(owner, member, level) }
    }
}

private class Examples(val activity: MainActivity, val display: android.view.Display) {
    fun guarded() = Build.VERSION.SDK_INT >= 26 && newer()

    @RequiresApi(26)
    fun newer() = display.isHdr

    fun tooLow() = Build.VERSION.SDK_INT >= 24 && display.isHdr

    fun wrongWay() = Build.VERSION.SDK_INT >= 26 || newer()

    fun inherited() = activity.isInPictureInPictureMode

    fun hidden() = Build.VERSION.SDK_INT >= 34 && activity.isResumed
}

/** The app is compiled against the whole of Android 16, hidden parts included. So the compiler accepts calls that end the app on a device. */
class AndroidVersionsTest {
    @Test
    fun `the app uses only the public API of Android 6, unless it has compared SDK_INT`() {
        val all = File("../app/target/classes/app").walk().filter { it.extension == "class" }.map { parse(it.readBytes()) }.toList()
        assertTrue(all.any { it.name.endsWith("/MainActivity") })
        assertEquals("", all.flatMap(::faultsIn).distinct().joinToString("\n"))
    }

    @Test
    fun `each kind of fault is found`() {
        val faults = faultsIn(checkNotNull(bundledClass(Examples::class.java.name.replace('.', '/'))))
        assertEquals(listOf("tooLow", "wrongWay", "inherited", "hidden"), faults.map { it.substringBefore(' ') })
    }
}
