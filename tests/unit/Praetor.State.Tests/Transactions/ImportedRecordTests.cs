using Praetor.Model.Catalog;
using Praetor.Model.Transactions;
using Xunit;

namespace Praetor.State.Tests.Transactions;

/// <summary>An operation that names a peer deleted the local record of the same name.</summary>
public sealed class ImportedRecordTests
{
    [Theory]
    [InlineData("node", TxnVerb.Delete)]
    [InlineData("node", TxnVerb.DeleteCas)]
    [InlineData("service", TxnVerb.Delete)]
    [InlineData("service", TxnVerb.DeleteCas)]
    [InlineData("check", TxnVerb.Delete)]
    [InlineData("check", TxnVerb.DeleteCas)]
    public void Deleting_an_imported_record_leaves_the_local_one(string kind, string verb)
    {
        var state = new StateStoreTesting();
        var service = new NodeService { ID = "web", Service = "web" };
        var check = new HealthCheck
        {
            Node = "n",
            CheckID = "alive",
            ServiceID = "web",
        };
        foreach (var peer in (string[])["", "far"])
        {
            state.Apply(it =>
                it.EnsureRegistration(
                    new()
                    {
                        Node = "n",
                        PeerName = peer,
                        Service = service,
                        Check = check,
                    }
                )
            );
        }

        TxnOp operation = kind switch
        {
            "node" => new()
            {
                Node = new()
                {
                    Verb = verb,
                    Node = new()
                    {
                        Name = "n",
                        PeerName = "far",
                        ModifyIndex = 2,
                    },
                },
            },
            "service" => new()
            {
                Service = new()
                {
                    Verb = verb,
                    Node = "n",
                    Service = service with { PeerName = "far", ModifyIndex = 2 },
                },
            },
            _ => new()
            {
                Check = new() { Verb = verb, Check = check with { PeerName = "far", ModifyIndex = 2 } },
            },
        };
        state.Apply(it => Assert.Null(it.Txn([operation]).Errors));

        Assert.NotNull(state.Now.FindCheck("n", "alive", peer: ""));
        Assert.Null(state.Now.FindCheck("n", "alive", "far"));
    }
}
