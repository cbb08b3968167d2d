using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;

namespace Praetor.Model.Kv;

/// <summary>Validates the time to live (TTL) of a KV write, and converts it to the stored deadline. Pure.</summary>
public static class KvTtl
{
    // The leader looks for expired keys once a second, so it could not honor a shorter TTL.
    private static readonly GoDuration Min = GoDuration.FromSeconds(1);

    /// <summary>Returns the error text for an invalid TTL or deadline, or null.</summary>
    /// <param name="op">One of the constants of <see cref="KvOp"/>.</param>
    /// <param name="ttl">Empty if the write has no TTL.</param>
    public static string? Validate(string op, DirEntry entry, string ttl)
    {
        if (!IsUsed(entry, ttl))
        {
            return null;
        }

        if (op is not (KvOp.Set or KvOp.Cas or KvOp.Unlock))
        {
            return op == KvOp.Lock
                ? "Invalid TTL: acquiring a lock removes the key's TTL. Give the session a TTL instead"
                : "Invalid TTL: only the operations set, cas and unlock accept a TTL";
        }

        if (entry.ExpiresAt is not { } deadline)
        {
            return GoDuration.TryParse(ttl, out var duration, out _) && duration >= Min ? null : DescribeInvalid(ttl);
        }

        if (ttl.Length > 0)
        {
            return "Invalid TTL: a write cannot have both a TTL and an expiry time";
        }

        // Some clients send a zero time for a field that is not set. That must not delete the key.
        return deadline.ToDateTimeOffset() > DateTimeOffset.UnixEpoch
            ? null
            : "Invalid expiry time: the time must be after 1970-01-01. Omit it for a key that does not expire";
    }

    public static bool IsUsed(DirEntry entry, string ttl) => ttl.Length > 0 || entry.ExpiresAt is not null;

    public static string DescribeInvalid(string ttl) =>
        $"Invalid TTL {GoQuote.Quote(ttl)}: use a duration of at least {Min}, such as 30s or 24h. The largest unit is h";

    /// <summary>Returns the KV entry of a validated write, with its deadline in UTC.</summary>
    public static DirEntry SetDeadline(DirEntry entry, string ttl, DateTimeOffset now)
    {
        var deadline = GoDuration.TryParse(ttl, out var duration, out _)
            ? now + duration.ToTimeSpan()
            : entry.ExpiresAt?.ToDateTimeOffset();
        return deadline is { } at ? entry with { ExpiresAt = GoTime.From(at) } : entry;
    }
}
