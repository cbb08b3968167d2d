using System.Runtime.InteropServices;
using Praetor.Dns.Messages;

namespace Praetor.Dns.Answers;

/// <summary>
/// What an answer would hold if there were room for all of it. Used again for the next answer, so that one costs no
/// allocation.
/// </summary>
internal sealed class AnswerPlan
{
    /// <summary>Stands for the answer as a whole, where an extra goes with no record of it.</summary>
    public const int AllAnswers = -1;

    private readonly List<Record> _answers = [];
    private readonly List<Record> _authority = [];
    private readonly List<(Record Record, int Answer)> _extras = [];

    public ResponseCode Code { get; set; }

    /// <summary>Whether it comes from a zone of ours.</summary>
    public bool IsAuthoritative { get; set; }

    /// <summary>Whether it says that names elsewhere could be asked for.</summary>
    public bool IsRecursive { get; set; }

    /// <summary>Whether EDNS is answered by EDNS.</summary>
    public bool HasEdns { get; set; }

    /// <summary>Whether clients elsewhere may get another answer.</summary>
    public bool DependsOnClient { get; set; }

    /// <summary>The records asked for.</summary>
    public ReadOnlySpan<Record> Answers => CollectionsMarshal.AsSpan(_answers);

    /// <summary>Further records asked for, which follow <see cref="Answers"/>.</summary>
    public AddressAnswers Addresses { get; } = new();

    /// <summary>The number of records in the answer section, addresses included.</summary>
    public int AnswerCount => _answers.Count + Addresses.Count;

    /// <summary>Who is in charge.</summary>
    public ReadOnlySpan<Record> Authority => CollectionsMarshal.AsSpan(_authority);

    /// <summary>
    /// What the client will ask for next, in the order of the answers it belongs to: those without the answer are
    /// useless.
    /// </summary>
    public ReadOnlySpan<(Record Record, int Answer)> Extras => CollectionsMarshal.AsSpan(_extras);

    /// <summary>Whether any of them goes with the answer as a whole.</summary>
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

    /// <summary>Adds a record that was asked for.</summary>
    public void Add(in Record answer) => _answers.Add(answer);

    /// <summary>Adds an alias, and the records of the host that it leads to.</summary>
    /// <param name="host">The host.</param>
    /// <param name="ttl">How long the alias is good for, seconds.</param>
    /// <param name="found">Has the records.</param>
    /// <param name="keepsTtls">Whether the records keep their own time; else they have that of the alias.</param>
    public void AddAlias(CatalogAddress host, uint ttl, in Found found, bool keepsTtls)
    {
        Add(new Record(RecordType.Cname, ttl, null, Name: host.HostName));
        foreach (var record in RecordsOf(host, found))
        {
            Add(keepsTtls ? record : record with { Ttl = ttl });
        }
    }

    /// <summary>Adds the records of a host that the latest answer names.</summary>
    public void AddHostExtras(CatalogAddress host, uint ttl, in Found found)
    {
        foreach (var record in RecordsOf(host, found))
        {
            AddExtra(record with { Ttl = ttl });
        }
    }

    /// <summary>Adds a record about who is in charge.</summary>
    public void AddAuthority(in Record record) => _authority.Add(record);

    /// <summary>Adds a record that goes with the latest answer.</summary>
    public void AddExtra(in Record extra) => _extras.Add((extra, _answers.Count - 1));

    /// <summary>Adds a record that goes with whatever is answered.</summary>
    public void AddFreeExtra(in Record extra)
    {
        _extras.Add((extra, AllAnswers));
        HasFreeExtras = true;
    }

    private IReadOnlyList<Record> RecordsOf(CatalogAddress host, in Found found)
    {
        LacksHosts |= found.Hosts is null;
        return found.Hosts?.GetValueOrDefault(host.Text) ?? [];
    }
}
