namespace Praetor.Agent.Audit;

/// <summary>Truncates and redacts a client's text for logging.</summary>
public static class AuditText
{
    public const string Hidden = "<hidden>";

    // Longer than typical keys and names. Together with the limit on parameters, this bounds the queue's memory.
    private const int LengthMax = 512;
    private const int UuidLength = 36;

    public static string Bounded(string text) =>
        text.Length <= LengthMax
            ? text
            : text[..(char.IsLowSurrogate(text[LengthMax]) ? LengthMax - 1 : LengthMax)] + "...";

    /// <summary>Hides UUIDs, because a client may have sent a token's secret instead of its accessor ID.</summary>
    public static string WithoutUuids(string text)
    {
        for (var at = 0; at <= LengthMax && at + UuidLength <= text.Length; at++)
        {
            if (Guid.TryParseExact(text.AsSpan(at, UuidLength), "D", out _))
            {
                text = string.Concat(text.AsSpan(0, at), Hidden, text.AsSpan(at + UuidLength));
            }
        }

        return text;
    }
}
