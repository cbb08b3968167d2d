using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>
/// Describes how many instances of a prepared query a DNS response can use, so that the servers need not send the others. The
/// default value asks for all instances.
/// </summary>
/// <param name="Zone">The zone of the queried name.</param>
/// <param name="Type">The type of the query.</param>
/// <param name="Records">The number of records that no longer fits into the response.</param>
internal readonly record struct QuerySample(Zone? Zone, RecordType Type, int Records)
{
    // An A record with a compressed name is the shortest record.
    private const int RecordBytesMin = 16;

    // A larger sample saves too little to justify the risk of a second call. This allows an EDNS size of 4,096 bytes.
    private const int RecordsMax = 256;

    /// <summary>The limit for the query, or 0 for none. It leaves room for instances that share an address.</summary>
    public int Limit => Records + (Records / 2);

    /// <summary>An AAAA query gets no limit. Most services lack IPv6 addresses, so their sample would never be enough.</summary>
    public static QuerySample For(Zone zone, RecordType type, ResponseLimits limits) =>
        type != RecordType.Aaaa
        && Math.Min(limits.AnswersMax, limits.SizeMax / RecordBytesMin) is < RecordsMax and var fitting
            ? new(zone, type, fitting + 1)
            : default;

    /// <summary>Whether the response from these instances is the same as the response from all instances.</summary>
    public bool IsEnough(IReadOnlyList<CheckServiceNode>? instances)
    {
        if (Zone is null || instances is null || instances.Count < Limit)
        {
            return true;
        }

        var type = Type;
        var records = Zone.GetRecords(instances).Instances;
        var distinct =
            type == RecordType.Srv
                ? records.Where(static it => it.Target is not null).Select(static it => it.Identity)
                : records
                    .Select(it => it.AddressFor(type))
                    .Where(it => ServiceAnswers.IsAddressFor(type, it.Type))
                    .Select(static it => it.Data is { } data ? Convert.ToHexString(data) : null);
        return distinct.OfType<string>().Distinct(StringComparer.Ordinal).Skip(Records - 1).Any();
    }
}
