using System.Globalization;
using Praetor.Foundation.Bytes;
using Praetor.Foundation.Text;
using Praetor.Foundation.Wire;
using Praetor.Model.Rpc;

namespace Praetor.Model.Journal;

/// <summary>Selects events. A field that is empty or zero selects all.</summary>
[WireRecord]
public sealed partial record JournalRequest : QueryOptions, IServerRequest
{
    // These names are compared with those of every event.
    private const int NameLengthMax = 1024;

    public string Datacenter { get; init; } = "";

    public IReadOnlyList<string>? Kinds { get; init; }

    public ByteString Name { get; init; }

    /// <summary>What the name begins with.</summary>
    public ByteString Prefix { get; init; }

    public string Node { get; init; } = "";

    public string Service { get; init; } = "";

    /// <summary>The maximum age of the events, by the server's clock.</summary>
    public GoDuration Since { get; init; }

    /// <summary>
    /// Selects the events before this Raft index. Pass <see cref="JournalPage.Next"/> to get the next page.
    /// </summary>
    public string Before { get; init; } = "";

    /// <summary>Selects only the event that began the current status of each failing check and member.</summary>
    public bool Failing { get; init; }

    /// <summary>Whether events come with their values.</summary>
    public bool Values { get; init; }

    public int Limit { get; init; }

    public string? Fault()
    {
        if (Kinds is { } kinds && (kinds.Count > JournalKinds.All.Count || !kinds.All(JournalKinds.All.Contains)))
        {
            return $"kind must be one of {string.Join(", ", JournalKinds.All)}";
        }

        if (Math.Max(Node.Length, Service.Length) > NameLengthMax)
        {
            return $"node and service must have at most {NameLengthMax} characters";
        }

        if (Since < GoDuration.Zero)
        {
            return "since cannot be negative";
        }

        if (Position() is null)
        {
            return "before must be an index, or the Next value of an earlier response";
        }

        return null;
    }

    /// <summary>Parses <see cref="Before"/>. Returns null if it is malformed.</summary>
    public (ulong Index, int Part)? Position()
    {
        if (Before.Length == 0)
        {
            return (ulong.MaxValue, 0);
        }

        if (
            Before.Split('.', 2) is var numbers
            && ulong.TryParse(numbers[0], CultureInfo.InvariantCulture, out var index)
            && int.TryParse(numbers.ElementAtOrDefault(1) ?? "0", CultureInfo.InvariantCulture, out var part)
        )
        {
            return (index, part);
        }

        return null;
    }
}

[WireRecord]
public sealed partial record JournalReply : QueryMeta
{
    public JournalPage Page { get; init; } = JournalPage.Empty;
}

/// <summary>Events, the newest first.</summary>
[WireRecord]
[JsonRecord(IgnoresUnknown = true)]
public sealed partial record JournalPage
{
    /// <summary>
    /// The server has every selected event after this time. The server may also have some older events.
    /// </summary>
    public GoTime KnownSince { get; init; } = GoTime.Zero;

    /// <summary>
    /// Whether the journal keeps the values of the selected key. This field applies to a request with <c>kind=key</c>
    /// and <c>name</c>.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public bool KeepsValues { get; init; }

    /// <summary>
    /// The value of the <c>before</c> parameter that selects the next page. The value is empty on the last page.
    /// </summary>
    [JsonField(OmitEmpty = true)]
    public string Next { get; init; } = "";

    /// <summary>The selected events, starting with the newest.</summary>
    public IReadOnlyList<JournalEvent>? Events { get; init; }
}
