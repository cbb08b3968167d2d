using Praetor.Model.AgentCommands;

namespace Praetor.Server.AgentCommands;

/// <summary>
/// The orders whose callers are waiting, in the leader's memory. Each is handed out at most once. From any thread.
/// </summary>
internal sealed class PendingAgentCommands
{
    // Orders come from people, and each one sends gossip events while it waits. Further orders are refused.
    private const int CountMax = 64;
    private const int CountPerTokenMax = 16;

    // Guards the list and its entries.
    private readonly Lock _gate = new();
    private readonly List<Entry> _entries = [];

    /// <param name="isOperator">
    /// Operators have as many places again, so that other tokens cannot keep them from acting.
    /// </param>
    /// <returns>
    /// Completes with the agent's error, which is empty after success. Null if too many orders are waiting.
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

    /// <summary>Completes the order that the agent has finished, and takes the oldest one that waits for it.</summary>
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
