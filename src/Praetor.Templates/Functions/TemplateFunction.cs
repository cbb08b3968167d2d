using Praetor.Templates.Running;
using Praetor.Templates.Values;

namespace Praetor.Templates.Functions;

/// <summary>
/// A function or method that templates call. The execution checks the number and the types of the arguments first.
/// </summary>
/// <param name="Name">Its name in templates and errors.</param>
/// <param name="Parameters">The type of each argument. A method's receiver is not among them.</param>
/// <param name="Body">
/// Receives the arguments and returns a value (see <see cref="GoValues"/>). For a method, the receiver comes before the
/// arguments. The body reports a failure by throwing a <see cref="TemplateException"/>.
/// </param>
public sealed record TemplateFunction(
    string Name,
    IReadOnlyList<GoType> Parameters,
    Func<TemplateRun, object?[], object?> Body
)
{
    /// <summary>Whether the last parameter accepts zero or more arguments.</summary>
    public bool IsVariadic { get; init; }

    /// <summary>
    /// Short-circuits <c>and</c> (false) and <c>or</c> (true). The first argument with this truth value is the result,
    /// and later arguments are not evaluated.
    /// </summary>
    internal bool? StopsAt { get; init; }
}
