import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;

/**
 * Rewrites the class files of Java 5 in a jar in the format of Java 7, because a class archive leaves out those without stack maps. The
 * argument is the jar, and a copy of it must be on the class path.
 */
public final class AddStackMaps {
    private static final ClassTransform UPGRADE = ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)
            .andThen((builder, element) -> builder.with(
                    element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_7_VERSION, 0) : element));

    public static void main(String[] args) throws IOException {
        Path jar = Path.of(args[0]);
        FileTime modified = Files.getLastModifiedTime(jar);
        ClassFile format = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        try (FileSystem zip = FileSystems.newFileSystem(jar);
                Stream<Path> entries = Files.walk(zip.getPath("/"))) {
            List<Path> classes =
                    entries.filter(entry -> entry.toString().endsWith(".class")).toList();
            for (Path entry : classes) {
                ClassModel model = format.parse(entry);
                if (model.majorVersion() < ClassFile.JAVA_6_VERSION) {
                    FileTime written = Files.getLastModifiedTime(entry);
                    Files.write(entry, format.transformClass(model, UPGRADE));
                    Files.setLastModifiedTime(entry, written);
                }
            }
        }
        Files.setLastModifiedTime(jar, modified);
    }
}
