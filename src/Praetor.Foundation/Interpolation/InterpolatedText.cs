using System.Diagnostics.CodeAnalysis;
using Praetor.Foundation.Limits;

namespace Praetor.Foundation.Interpolation;

/// <summary>
/// Text in which <c>${...}</c> stands for the value of an expression, as in the templates of prepared queries.
/// <c>$${</c> stands for <c>${</c> itself.
/// </summary>
/// <remarks>
/// The language is HashiCorp's (HIL, https://github.com/hashicorp/hil#syntax) with texts, whole numbers and truth
/// values; it also has fractions, lists and maps, for which templates of queries have no use.
/// </remarks>
public static class InterpolatedText
{
    /// <summary>The text with the values in it, or why there is none.</summary>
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

/// <summary>What expressions may name.</summary>
/// <param name="Variables">The value of each variable.</param>
/// <param name="Functions">Functions of one whole number.</param>
/// <param name="Budget">
/// For a client's text: each operand spends its length and a constant, and the text is refused when nothing is left.
/// </param>
public sealed record InterpolationScope(
    IReadOnlyDictionary<string, string> Variables,
    IReadOnlyDictionary<string, Func<long, string>> Functions,
    StepBudget? Budget = null
);

/// <summary>Why a text cannot be rendered.</summary>
/// <param name="IsSyntax">Whether no scope would make a difference.</param>
/// <param name="Text">What is wrong, with its place as line and column.</param>
public sealed record InterpolationFault(bool IsSyntax, string Text)
{
    /// <summary>The text is valid in HIL, but it has a decimal fraction.</summary>
    public static InterpolationFault Fraction { get; } = new(IsSyntax: true, "decimal fractions are not supported");
}

/// <summary>A text is not in the language. It does not leave this folder.</summary>
internal sealed class InterpolationSyntaxException(string message) : Exception(message);
