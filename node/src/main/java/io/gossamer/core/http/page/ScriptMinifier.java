package io.gossamer.core.http.page;

import com.google.javascript.jscomp.Compiler;
import com.google.javascript.jscomp.CompilerOptions;
import com.google.javascript.jscomp.SourceFile;
import com.google.javascript.rhino.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Prints ES modules again without comments and spaces, with {@linkplain LocalNames short local names} and {@linkplain ModuleMerger in fewer
 * files}. Top-level names stay, so that a stack trace can be read. Only the build has its library.
 */
@NullMarked
final class ScriptMinifier {
    private ScriptMinifier() {}

    /** Takes and returns scripts by their paths. */
    static Map<String, String> minify(Map<String, String> scripts) throws IOException {
        CompilerOptions options = new CompilerOptions();
        options.setLanguageIn(CompilerOptions.LanguageMode.UNSTABLE);
        options.setLanguageOut(CompilerOptions.LanguageMode.NO_TRANSPILE);
        options.setOutputCharset(StandardCharsets.UTF_8);
        options.setEmitUseStrict(false);
        options.setTrustedStrings(true);
        Compiler compiler = new Compiler();
        compiler.initOptions(options);
        Map<String, Node> modules = new TreeMap<>();
        for (Map.Entry<String, String> script : scripts.entrySet()) {
            Node root = compiler.parse(SourceFile.fromCode(script.getKey(), script.getValue()));
            if (compiler.hasErrors()) {
                throw new IOException("cannot parse " + script.getKey() + ": " + compiler.getErrors());
            }
            LocalNames.shorten(compiler, root);
            modules.put(script.getKey(), root);
        }
        return ModuleMerger.merge(compiler, modules);
    }
}
