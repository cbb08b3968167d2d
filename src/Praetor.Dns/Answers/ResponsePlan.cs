using System.Runtime.InteropServices;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>
/// The records and flags of a response before size limits apply. The plan is reused to avoid allocations.
/// </summary>
internal sealed class ResponsePlan
{
    /// <summary>The answer index of an additional record that belongs to no particular answer record.</summary>
    public const int AllAnswers = -1;

    private readonly List<Record> _answers = [];
    private readonly List<Record> _authority = [];
    private readonly List<(Record Record, int Answer)> _extras = [];

    public ResponseCode Code { get; set; }

    /// <summary>The AA flag: the response comes from one of our zones.</summary>
    public bool IsAuthoritative { get; set; }

    /// <summary>The RA flag: recursion is available.</summary>
    public bool IsRecursive { get; set; }

    /// <summary>Whether the response includes an OPT record if the query has one.</summary>
    public bool HasEdns { get; set; }

    /// <summary>Whether clients in other subnets may get a different response.</summary>
    public bool DependsOnClient { get; set; }

    /// <summary>The records of the answer section, except those in <see cref="Addresses"/>.</summary>
    public ReadOnlySpan<Record> Answers => CollectionsMarshal.AsSpan(_answers);

    /// <summary>Further records asked for, which follow <see cref="Answers"/>.</summary>
    public AddressAnswers Addresses { get; } = new();

    /// <summary>The number of records in the answer section, addresses included.</summary>
    public int AnswerCount => _answers.Count + Addresses.Count;

    /// <summary>The records of the authority section.</summary>
    public ReadOnlySpan<Record> Authority => CollectionsMarshal.AsSpan(_authority);

    /// <summary>
    /// The records of the additional section, each with the index of the answer record that it belongs to.
    /// </summary>
    public ReadOnlySpan<(Record Record, int Answer)> Extras => CollectionsMarshal.AsSpan(_extras);

    /// <summary>Whether any additional record belongs to the response as a whole.</summary>
    public bool HasFreeExtras { get; private set; }

    /// <summary>Whether it names a host whose records have not been looked up yet.</summary>
    public bool LacksHosts { get; private set; }

    /// <summary>Clears the plan, so that it can be reused for the next answer.</summary>
    public void Begin()
    {
        Code = ResponseCode.NoError;
        IsAuthoritative = true;
        IsRecursive = false;
        HasEdns = true;
        DependsOnClient = false;
        HasFreeExtras = false;
        LacksHosts = false;
        _answers.Clear();
        Addresses.Clear();
        _authority.Clear();
        _extras.Clear();
    }

    /// <summary>Adds a record to the answer section.</summary>
    public void Add(in Record response) => _answers.Add(response);

    /// <summary>Adds a CNAME record and the records of its target.</summary>
    /// <param name="host">The target.</param>
    /// <param name="ttl">The TTL of the CNAME record, in seconds.</param>
    /// <param name="found">Holds the target's records.</param>
    /// <param name="keepsTtls">True keeps the TTLs of the target's records. False gives them the CNAME's TTL.</param>
    public void AddAlias(CatalogAddress host, uint ttl, in Found found, bool keepsTtls)
    {
        Add(new Record(RecordType.Cname, ttl, null, Name: host.HostName));
        foreach (var record in FindHostRecords(host, found))
        {
            Add(keepsTtls ? record : record with { Ttl = ttl });
        }
    }

    /// <summary>Adds a host's records as additional records of the last answer record.</summary>
    public void AddHostExtras(CatalogAddress host, uint ttl, in Found found)
    {
        foreach (var record in FindHostRecords(host, found))
        {
            AddExtra(record with { Ttl = ttl });
        }
    }

    public void AddAuthority(in Record record) => _authority.Add(record);

    /// <summary>Adds an additional record that belongs to the last answer record.</summary>
    public void AddExtra(in Record extra) => _extras.Add((extra, _answers.Count - 1));

    /// <summary>Adds an additional record that belongs to the response as a whole.</summary>
    public void AddFreeExtra(in Record extra)
    {
        _extras.Add((extra, AllAnswers));
        HasFreeExtras = true;
    }

    /// <summary>
    /// Returns the records of a host. If the hosts have not been looked up, sets <see cref="LacksHosts"/>.
    /// </summary>
    public IReadOnlyList<Record> FindHostRecords(CatalogAddress host, in Found found)
    {
        LacksHosts |= found.Hosts is null;
        return found.Hosts?.GetValueOrDefault(host.Text) ?? [];
    }
}
