package io.gossamer.core.http.page;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.rhino.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;

/** Prints a script again without its comments and spaces. Names stay, so that a stack trace can be read. Only the build has its library. */
@NullMarked
final class ScriptMinifier {
    private ScriptMinifier() {}

    static String minify(String name, String script) throws IOException {
        CompilerOptions options = new CompilerOptions();
        options.setLanguageIn(CompilerOptions.LanguageMode.UNSTABLE);
        options.setLanguageOut(CompilerOptions.LanguageMode.NO_TRANSPILE);
        options.setOutputCharset(StandardCharsets.UTF_8);
        options.setEmitUseStrict(false);
        options.setTrustedStrings(true);
        Compiler compiler = new Compiler();
        compiler.initOptions(options);
        Node root = compiler.parse(SourceFile.fromCode(name, script));
        if (compiler.hasErrors()) {
            throw new IOException("cannot parse " + name + ": " + compiler.getErrors());
        }
        return compiler.toSource(root);
    }
}
