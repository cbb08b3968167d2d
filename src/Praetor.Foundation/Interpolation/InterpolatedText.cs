using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Interpolation;

/// <summary>
/// Text in which <c>${...}</c> stands for the value of an expression, as in the templates of prepared queries.
/// <c>$${</c> stands for <c>${</c> itself.
/// </summary>
/// <remarks>
/// The language is HashiCorp's (HIL, https://github.com/hashicorp/hil#syntax) with strings, integers and booleans. HIL
/// also has floats, lists and maps, which query templates do not need.
/// </remarks>
public static class InterpolatedText
{
    /// <summary>Replaces the expressions with their values, or reports an error.</summary>
    public static bool TryRender(
        string text,
        InterpolationScope scope,
        [NotNullWhen(true)] out string? rendered,
        [NotNullWhen(false)] out InterpolationFault? fault
    )
    {
        rendered = null;
        var reader = new InterpolationReader(text, scope);
        try
        {
            var all = reader.ReadAll();
            fault = reader.Fault ?? (reader.HasFraction ? InterpolationFault.Fraction : null);
            rendered = fault is null ? all : null;
        }
        catch (InterpolationSyntaxException syntax)
        {
            fault = new InterpolationFault(IsSyntax: true, syntax.Message);
        }

        return rendered is not null;
    }
}

/// <summary>The variables and functions that expressions may use.</summary>
/// <param name="Variables">The value of each variable.</param>
/// <param name="Functions">Functions that take one integer.</param>
/// <param name="Budget">
/// Limits the work for a client's text. Each operand costs its length plus a constant. Rendering fails when the budget
/// is exhausted.
/// </param>
public sealed record InterpolationScope(
    IReadOnlyDictionary<string, string> Variables,
    IReadOnlyDictionary<string, Func<long, string>> Functions,
    StepBudget? Budget = null
);

/// <summary>Why a text cannot be rendered.</summary>
/// <param name="IsSyntax">Whether the error occurs with every scope.</param>
/// <param name="Text">What is wrong, with its place as line and column.</param>
public sealed record InterpolationFault(bool IsSyntax, string Text)
{
    /// <summary>The text is valid in HIL, but it has a decimal fraction.</summary>
    public static InterpolationFault Fraction { get; } = new(IsSyntax: true, "decimal fractions are not supported");
}

/// <summary>Reports a syntax error. <c>InterpolatedText</c> always catches it.</summary>
internal sealed class InterpolationSyntaxException(string message) : Exception(message);
