using Praetor.Dns.Messages;

namespace Praetor.Dns.Questions;

/// <summary>
/// Parses questions and caches the results, because clients repeat the same few names. Not thread-safe.
/// </summary>
internal sealed class QuestionReader(Zones zones)
{
    // Each slot holds the last name that hashed to it, so a flood of new names causes only cache misses.
    private const int SlotCount = 1024;

    private readonly Slot?[] _slots = new Slot?[SlotCount];

    /// <summary>Returns the parsed question, or null if the name is outside our zones.</summary>
    public Question? Read(in QueryMessage query)
    {
        Span<byte> lower = stackalloc byte[DnsName.LengthMax];
        lower = lower[..query.Name.Length];
        DnsName.ToLower(query.Name, lower);

        var hash = ComputeHash(lower, query.Type);
        ref var slot = ref _slots[hash % SlotCount];
        if (slot is { } known && known.Type == query.Type && lower.SequenceEqual(known.Name))
        {
            return known.Question;
        }

        var question = zones.Read(lower, query.Type);
        slot = new Slot(lower.ToArray(), query.Type, question);
        return question;
    }

    private static uint ComputeHash(ReadOnlySpan<byte> name, RecordType type)
    {
        var hash = 2166136261 ^ (uint)type;
        foreach (var letter in name)
        {
            hash = (hash ^ letter) * 16777619;
        }

        return hash;
    }

    private sealed record Slot(byte[] Name, RecordType Type, Question? Question);
}
