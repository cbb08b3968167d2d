using Praetor.Cli.Running;
using Praetor.RestClient;

namespace Praetor.Cli.Hosts;

/// <summary>Undoes the steps of a command that fails or is interrupted, in reverse order.</summary>
internal sealed class Rollback
{
    private readonly Stack<Func<Task>> _undos = new();

    /// <summary>Whether the command has changed anything so far.</summary>
    public bool HasSteps => _undos.Count > 0;

    /// <param name="work">Calls <see cref="Add"/> before each step that changes something.</param>
    /// <param name="cleanup">The command that removes what a failed rollback leaves.</param>
    /// <exception cref="CommandException">The work has failed. The message says what was undone.</exception>
    public static async Task<T> RunAsync<T>(Func<Rollback, Task<T>> work, string cleanup)
    {
        var rollback = new Rollback();
        try
        {
            return await work(rollback);
        }
        catch (Exception failure) when (IsExpected(failure))
        {
            var reason = failure is OperationCanceledException ? "The command was interrupted." : failure.Message;
            throw new CommandException($"{reason}\n{await rollback.UndoAsync(cleanup)}");
        }
    }

    /// <summary>
    /// Call it before the step, because a step that fails may still have had its effect. The undo must therefore also
    /// work if the step had no effect.
    /// </summary>
    public void Add(Func<Task> undo) => _undos.Push(undo);

    private static bool IsExpected(Exception failure) =>
        failure
            is CommandException
                or ApiException
                or IOException
                or UnauthorizedAccessException
                or OperationCanceledException;

    private async Task<string> UndoAsync(string cleanup)
    {
        var faults = new List<string>();
        while (_undos.TryPop(out var undo))
        {
            try
            {
                await undo();
            }
            catch (Exception failure) when (IsExpected(failure))
            {
                // The other steps can still be undone.
                faults.Add(failure.Message);
            }
        }

        return faults.Count == 0
            ? "Nothing was changed."
            : $"Some changes could not be undone: {string.Join("; ", faults)}\nTo remove them, run `{cleanup}`.";
    }
}
