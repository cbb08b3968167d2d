using Praetor.Templates.Functions;
using Praetor.Templates.Running;
using Praetor.Templates.Syntax;

namespace Praetor.Templates;

/// <summary>
/// A parsed text of Go's template language (https://pkg.go.dev/text/template, as of Go 1.26), with the templates that
/// it defines. It is immutable; it can be executed from several threads if its functions can.
/// docs/internals/templates.md has the values and the bounds.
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
    /// The body of each template by its name. The text outside of all definitions has
    /// <see cref="TemplateOptions.Name"/>.
    /// </summary>
    internal IReadOnlyDictionary<string, Node[]> Definitions { get; }

    /// <summary>Reads a template, and checks that its functions and variables exist.</summary>
    /// <param name="text">The template, as a <see cref="Foundation.Text.GoString"/>.</param>
    /// <param name="functions">
    /// The functions beside the built-in ones. One with the name of a built-in one replaces it.
    /// </param>
    /// <param name="options">Null for Go's defaults.</param>
    /// <exception cref="TemplateException">The text is no template.</exception>
    public static Template Parse(string text, FunctionSet functions, TemplateOptions? options = null) =>
        new(text, functions, options ?? new TemplateOptions());

    /// <summary>The output, as a <see cref="Foundation.Text.GoString"/>.</summary>
    /// <param name="dot">The value of <c>.</c> and <c>$</c>; see <see cref="Values.GoValues"/>.</param>
    /// <param name="cancellationToken">
    /// Bounds the run time: it is looked at before each action and each repetition.
    /// </param>
    /// <exception cref="TemplateException">An action has failed, or a bound was reached.</exception>
    public string Execute(object? dot, CancellationToken cancellationToken) =>
        new TemplateRun(this, cancellationToken).Execute(dot);
}
