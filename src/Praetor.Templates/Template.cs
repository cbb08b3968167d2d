using Praetor.Templates.Functions;
using Praetor.Templates.Running;
using Praetor.Templates.Syntax;

namespace Praetor.Templates;

/// <summary>
/// A parsed Go template (https://pkg.go.dev/text/template, as of Go 1.26), with the templates that it defines. It is
/// immutable, and several threads can execute it if its functions are thread-safe. docs/internals/templates.md
/// describes the values and the limits.
/// </summary>
public sealed class Template
{
    private Template(string text, FunctionSet functions, TemplateOptions options)
    {
        (Source, Functions, Options) = (new SourceText(options.Name, text), functions, options);
        Definitions = new Parser(Source, functions, options).Parse();
    }

    internal SourceText Source { get; }

    internal FunctionSet Functions { get; }

    internal TemplateOptions Options { get; }

    /// <summary>
    /// The body of each template by name. The text outside all definitions is stored under
    /// <see cref="TemplateOptions.Name"/>.
    /// </summary>
    internal IReadOnlyDictionary<string, Node[]> Definitions { get; }

    /// <summary>Reads a template, and checks that its functions and variables exist.</summary>
    /// <param name="text">The template, as a <see cref="Foundation.Text.GoString"/>.</param>
    /// <param name="functions">Additional functions. They override built-in functions of the same name.</param>
    /// <param name="options">Null for Go's defaults.</param>
    /// <exception cref="TemplateException">The text is not a valid template.</exception>
    public static Template Parse(string text, FunctionSet functions, TemplateOptions? options = null) =>
        new(text, functions, options ?? new TemplateOptions());

    /// <summary>Executes the template, and returns its output as a <see cref="Foundation.Text.GoString"/>.</summary>
    /// <param name="dot">The value of <c>.</c> and <c>$</c>; see <see cref="Values.GoValues"/>.</param>
    /// <param name="cancellationToken">
    /// Limits the run time. It is checked before each pipeline and each loop iteration.
    /// </param>
    /// <exception cref="TemplateException">An action failed, or a limit was exceeded.</exception>
    public string Execute(object? dot, CancellationToken cancellationToken) =>
        new TemplateRun(this, cancellationToken).Execute(dot);
}
