using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Model.Mesh;

namespace Praetor.Dns.Answers;

/// <summary>Plans the records for a service, node or address lookup. Not thread-safe.</summary>
internal sealed class CatalogAnswers(DnsSettings settings, Random random)
{
    private readonly ServiceAnswers _services = new(settings, random);

    /// <summary>Adds the records for a lookup result to the plan.</summary>
    /// <param name="plan">Receives the records.</param>
    /// <param name="question">What the name refers to.</param>
    /// <param name="name">The queried name in wire format.</param>
    /// <param name="type">The type asked for.</param>
    /// <param name="found">The lookup result.</param>
    /// <param name="answersMax">The record limit. One further record may be added to signal truncation.</param>
    public void Add(
        ResponsePlan plan,
        Question question,
        ReadOnlySpan<byte> name,
        RecordType type,
        in Found found,
        int answersMax
    )
    {
        switch (question.Lookup)
        {
            case Lookup.Service or Lookup.Query when type == RecordType.Srv:
                _services.AddServices(plan, question, name, found, answersMax);
                break;
            case Lookup.Service or Lookup.Query:
                _services.AddAddresses(plan, question, name, type, found, answersMax);
                break;
            case Lookup.Node when found.Node is { } node:
                NodeAnswers.Add(plan, question, type, node, found, settings);
                break;
            case Lookup.Address { Value: var address }:
                AddAddress(plan, type, new CatalogAddress(address.ToString()));
                break;
            case Lookup.Virtual when found.Address is { Data: not null } address:
                AddAddress(plan, type, ChooseVirtualIP(address, type));
                break;
            default:
                break;
        }
    }

    private CatalogAddress ChooseVirtualIP(CatalogAddress address, RecordType type) =>
        settings.IsIPv6Node && VirtualIPForms.Parse(address.Text) is { } forms
            ? new CatalogAddress((type == RecordType.A ? forms.IPv4 : forms.IPv6).ToString())
            : address;

    private void AddAddress(ResponsePlan plan, RecordType type, CatalogAddress address)
    {
        var record = new Record(address.Type, settings.NodeTtl, null, address.Data);
        if (type == address.Type || type == RecordType.Any)
        {
            plan.Add(record);
        }
        else
        {
            plan.AddFreeExtra(record);
        }
    }
}
