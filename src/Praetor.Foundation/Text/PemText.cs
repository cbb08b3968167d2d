namespace Praetor.Foundation.Text;

/// <summary>
/// Limits the blocks in a client's PEM text, because .NET rescans the rest of the text for each unterminated block.
/// </summary>
public static class PemText
{
    // Far more than a chain has.
    private const int BlocksMax = 64;

    public static string? Validate(string pem) =>
        pem.AsSpan().Count("-----BEGIN") > BlocksMax ? $"more than {BlocksMax} PEM blocks" : null;
}
