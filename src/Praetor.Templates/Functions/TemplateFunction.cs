using Praetor.Templates.Running;
using Praetor.Templates.Values;

namespace Praetor.Templates.Functions;

/// <summary>
/// A function or method that templates call. The execution checks the number and the types of the arguments first.
/// </summary>
/// <param name="Name">Its name in templates and errors.</param>
/// <param name="Parameters">The type of each argument. A method's receiver is not among them.</param>
/// <param name="Body">
/// Gets the arguments, after the receiver if it is a method, and returns a value (<see cref="GoValues"/>). It reports a
/// failure by a <see cref="TemplateException"/>.
/// </param>
public sealed record TemplateFunction(
    string Name,
    IReadOnlyList<GoType> Parameters,
    Func<TemplateRun, object?[], object?> Body
)
{
    /// <summary>Whether the last parameter is the type of any number of arguments, none included.</summary>
    public bool IsVariadic { get; init; }

    /// <summary>
    /// For <c>and</c> and <c>or</c>: the truth of the argument that becomes the result, after which none is evaluated.
    /// </summary>
    internal bool? StopsAt { get; init; }
}
