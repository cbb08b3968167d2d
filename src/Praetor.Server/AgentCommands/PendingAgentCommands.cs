using Praetor.Model.AgentCommands;

namespace Praetor.Server.AgentCommands;

/// <summary>
/// Holds the commands whose callers are waiting, in the leader's memory. Each command is handed out at most once. This
/// class is thread-safe.
/// </summary>
internal sealed class PendingAgentCommands
{
    // Commands come from people, and each command sends gossip events while it waits. Commands above these limits are
    // rejected.
    private const int CountMax = 64;
    private const int CountPerTokenMax = 16;

    // Guards the list and its entries.
    private readonly Lock _gate = new();
    private readonly List<Entry> _entries = [];

    /// <param name="isOperator">
    /// The limit is twice as high for operators, so that other tokens cannot block them.
    /// </param>
    /// <returns>
    /// A task source that completes with the agent's error, which is empty after success. Null if too many commands are
    /// waiting.
    /// </returns>
    public TaskCompletionSource<string>? TryAdd(AgentCommand command, string accessor, bool isOperator = false)
    {
        lock (_gate)
        {
            if (
                _entries.Count >= (isOperator ? 2 : 1) * CountMax
                || _entries.Count(it => it.Accessor == accessor) >= CountPerTokenMax
            )
            {
                return null;
            }

            _entries.Add(new Entry(command, accessor));
            return _entries[^1].Result;
        }
    }

    /// <summary>
    /// Completes the command that the agent has finished, and returns the oldest command that waits for that agent.
    /// </summary>
    public AgentCommand? Next(NextAgentCommandRequest request)
    {
        lock (_gate)
        {
            var own = _entries.FindAll(it => it.Command.Node == request.Node);
            own.Find(it => it.Command.ID == request.FinishedID)?.Result.TrySetResult(request.Error);
            var next = own.Find(static it => !it.IsTaken);
            next?.IsTaken = true;
            return next?.Command;
        }
    }

    public List<AgentCommand> ListDrains()
    {
        lock (_gate)
        {
            return
            [
                .. _entries.Select(static it => it.Command).Where(static it => it.Action == AgentCommandActions.Drain),
            ];
        }
    }

    public void Remove(AgentCommand command)
    {
        lock (_gate)
        {
            _entries.RemoveAll(it => it.Command.ID == command.ID);
        }
    }

    private sealed record Entry(AgentCommand Command, string Accessor)
    {
        public TaskCompletionSource<string> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsTaken { get; set; }
    }
}
