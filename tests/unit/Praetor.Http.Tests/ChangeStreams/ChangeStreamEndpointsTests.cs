using System.Net;
using Praetor.Foundation.Text;
using Praetor.Model.ChangeStreams;
using Praetor.Model.Rpc;
using Xunit;

namespace Praetor.Http.Tests.ChangeStreams;

public sealed class ChangeStreamEndpointsTests
{
    [Fact]
    public async Task Replies_become_events_with_one_line_of_data()
    {
        var reply = new ChangeStreamReply
        {
            Index = 7,
            Epoch = 0xe,
            Scope = 0xf,
        };
        var replies = new Queue<object>([
            reply with
            {
                Reset = "history",
                StateAfter = "a",
                State = new()
                {
                    Index = 7,
                    Bytes = 1,
                    Entries = [new() { Key = "a" }],
                },
            },
            reply with
            {
                State = new(),
            },
            reply with
            {
                Index = 10,
                Changes =
                [
                    new() { Index = 8, DeletedKeys = ["a\nb"] },
                    new() { Index = 9, DeletedInstances = [new() { Node = "n", ServiceID = "s" }] },
                ],
            },
            reply with
            {
                Index = 11,
                LastContact = GoDuration.FromSeconds(2),
            },
            RpcError.TokenNotFound.ToForwarded(),
        ]);
        await using var agent = await ScriptedAgent.StartAsync("", _ => replies.Dequeue());
        agent.Client.DefaultRequestHeaders.Add("Last-Event-ID", "5-e-f");

        Assert.Equal(
            """
            event: reset
            data: {"Reason":"history"}
            id: 7-e-0

            event: state
            data: {"Index":7,"Entries":[{"LockIndex":0,"Key":"a","Flags":0,"Value":null,"CreateIndex":0,"ModifyIndex":0}]}

            event: synced
            data: {"Index":7}
            id: 7-e-f

            event: change
            data: {"Index":8,"DeletedKeys":["a\nb"]}
            id: 8-e-f

            event: change
            data: {"Index":9,"DeletedInstances":[{"Node":"n","ServiceID":"s"}]}
            id: 9-e-f

            event: heartbeat
            data: {"Index":11,"KnownLeader":false,"LastContact":2000}
            id: 11-e-f

            event: error
            data: {"Code":"token-not-found","Message":"ACL not found"}


            """,
            await agent.Client.GetStringAsync("/v1/praetor/watch?prefix=&cursor=1-e-f&pretty")
        );
        Assert.Equal(
            [5UL, 7, 7, 10, 11],
            agent.Requests.OfType<ChangeStreamRequest>().Select(static it => it.Cursor!.Index)
        );
    }

    [Theory]
    [InlineData("")]
    [InlineData("service=")]
    [InlineData("prefix=a&service=b")]
    [InlineData("service=b&passing")]
    [InlineData("prefix=a&cursor=12")]
    [InlineData("prefix=a&cursor=1-2-3-4")]
    public async Task Invalid_parameters_are_rejected(string query)
    {
        await using var agent = await ScriptedAgent.StartAsync("", static _ => RpcError.NoLeader);
        using var response = await agent.Client.GetAsync($"/v1/praetor/watch?{query}");

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }
}
