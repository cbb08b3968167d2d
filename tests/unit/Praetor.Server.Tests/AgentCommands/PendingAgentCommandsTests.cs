using Praetor.Model.AgentCommands;
using Praetor.Server.AgentCommands;
using Xunit;

namespace Praetor.Server.Tests.AgentCommands;

public sealed class PendingAgentCommandsTests
{
    private readonly PendingAgentCommands _pending = new();

    [Fact]
    public void Operator_can_queue_a_command_when_other_tokens_have_filled_the_queue()
    {
        Assert.Equal(64, Enumerable.Range(0, 70).Count(it => _pending.TryAdd(new(), $"token{it}") is not null));
        Assert.NotNull(_pending.TryAdd(new(), "operator", isOperator: true));
    }

    [Fact]
    public async Task Command_is_delivered_once_and_only_its_target_node_can_complete_it()
    {
        var command = new AgentCommand { ID = "1", Node = "a" };
        var result = _pending.TryAdd(command, "caller");

        Assert.NotNull(result);
        Assert.Null(_pending.Next(new() { Node = "b", FinishedID = "1" }));
        Assert.Same(command, _pending.Next(new() { Node = "a" }));
        Assert.Null(
            _pending.Next(
                new()
                {
                    Node = "a",
                    FinishedID = "1",
                    Error = "disk full",
                }
            )
        );
        Assert.Equal("disk full", await result.Task);
    }

    [Fact]
    public void Command_whose_caller_has_gone_is_not_handed_out()
    {
        var command = new AgentCommand { ID = "1", Node = "a" };
        _pending.TryAdd(command, "caller");
        _pending.Remove(command);

        Assert.Null(_pending.Next(new() { Node = "a" }));
    }

    [Fact]
    public void Commands_are_limited_for_each_token_and_in_total()
    {
        string[] callers = ["a", "b", "c", "d", "e"];

        Assert.Equal([16, 16, 16, 16, 0], callers.Select(Accepted).ToList());

        int Accepted(string caller) =>
            Enumerable.Range(0, 100).Count(_ => _pending.TryAdd(AgentCommand.Empty, caller) is not null);
    }
}
