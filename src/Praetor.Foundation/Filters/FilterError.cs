namespace Praetor.Foundation.Filters;

/// <summary>What is wrong with a filter expression.</summary>
/// <param name="Reason">Consul's error message.</param>
/// <param name="IsSyntax">True for a syntax error, and false if the expression does not fit the record type.</param>
public readonly record struct FilterError(string Reason, bool IsSyntax)
{
    /// <summary>The error message that clients receive.</summary>
    public string Message => $"Failed to create boolean expression evaluator: {Reason}";
}
