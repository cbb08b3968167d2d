using Praetor.Dns.Messages;
using Praetor.Dns.Questions;
using Praetor.Model.Catalog;

namespace Praetor.Dns.Answers;

/// <summary>Plans the response to a node lookup: the node's address and metadata.</summary>
internal static class NodeAnswers
{
    public static void Add(
        ResponsePlan plan,
        Question question,
        RecordType type,
        Node node,
        in Found found,
        DnsSettings settings
    )
    {
        var records = question.Zone.GetRecords(node);
        if (type is RecordType.A or RecordType.Aaaa or RecordType.Any)
        {
            AddAddress(plan, type, records.Addresses.For(type), found, settings.NodeTtl);
        }

        foreach (var text in records.Texts)
        {
            var record = new Record(RecordType.Txt, settings.NodeTtl, null, text);
            if (type is RecordType.Txt or RecordType.Any)
            {
                plan.Add(record);
            }
            else if (settings.NodeMetaTxt && type is (RecordType.A or RecordType.Aaaa))
            {
                plan.AddFreeExtra(record);
            }
        }
    }

    private static void AddAddress(ResponsePlan plan, RecordType type, CatalogAddress address, in Found found, uint ttl)
    {
        if (address.Data is { } data)
        {
            if (ServiceAnswers.IsAddressFor(type, address.Type))
            {
                plan.Add(new Record(address.Type, ttl, null, data));
            }
        }
        else if (address.HostName is not null)
        {
            plan.AddAlias(address, ttl, found, keepsTtls: true);
        }
    }
}
