namespace Praetor.Foundation.Text;

/// <summary>
/// Bounds PEM from a caller. The framework searches the rest of the text again for each block that has no end.
/// </summary>
public static class PemText
{
    // Far more than a chain has.
    private const int BlocksMax = 64;

    public static string? FaultOf(string pem) =>
        pem.AsSpan().Count("-----BEGIN") > BlocksMax ? $"more than {BlocksMax} PEM blocks" : null;
}
