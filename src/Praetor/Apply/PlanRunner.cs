using Praetor.Cli.Output;
using Praetor.Cli.Running;
using Praetor.RestClient;

namespace Praetor.Apply;

/// <summary>
/// Performs a plan, and prints each finished change. After the first failure, it waits for the running steps and starts
/// no others. It rolls nothing back. Use an instance once.
/// </summary>
internal sealed class PlanRunner(ClusterApi api, Plan plan, Problems problems, CommandOutput output)
{
    private readonly HashSet<Change> _finished = new(ReferenceEqualityComparer.Instance);
    private readonly List<string> _failures = [];

    public int FinishedCount => _finished.Count;

    /// <exception cref="CommandException">A step has failed.</exception>
    public async Task RunAsync()
    {
        foreach (var stage in plan.Stages)
        {
            await RunAsync(stage);
        }

        if (_failures.Count == 0)
        {
            return;
        }

        foreach (var change in plan.Changes.Where(it => !_finished.Contains(it)))
        {
            output.WriteLine($"Remaining: {change.Action} {Columns.Printable(change.Subject.Path)}");
        }

        output.Flush();
        throw new CommandException(
            $"{string.Concat(_failures)}{_finished.Count} of {plan.Changes.Count} changes are finished. Remove the cause, and run the command again."
        );
    }

    private async Task RunAsync(Stage stage)
    {
        var waiting = new Queue<(IReadOnlyList<Step> Lane, int At)>(
            stage.Lanes.Where(static it => it.Count > 0).Select(static it => (it, 0))
        );
        var running = new Dictionary<Task<Outcome>, (IReadOnlyList<Step> Lane, int At)>();
        while (running.Count > 0 || (waiting.Count > 0 && _failures.Count == 0))
        {
            while (_failures.Count == 0 && running.Count < ClusterApi.ParallelMax && waiting.TryDequeue(out var next))
            {
                running.Add(WriteAsync(next.Lane[next.At]), next);
            }

            var ended = await Task.WhenAny(running.Keys);
            running.Remove(ended, out var place);
            Record(place.Lane[place.At], await ended);
            if (place.At + 1 < place.Lane.Count)
            {
                waiting.Enqueue((place.Lane, place.At + 1));
            }
        }
    }

    private async Task<Outcome> WriteAsync(Step step)
    {
        var item = step.Changes[0].Subject;
        try
        {
            return new Outcome(IsDone: true, await item.Type.WriteAsync(api, step));
        }
        catch (ApiException failure)
        {
            return new Outcome(IsDone: false, Secrets.Redact(failure.Message, item));
        }
    }

    private void Record(Step step, Outcome outcome)
    {
        var first = step.Changes[0];
        if (!outcome.IsDone)
        {
            var others = step.Changes.Count > 1 ? $" and {step.Changes.Count - 1} other keys" : "";
            _failures.Add(
                Columns.Printable($"Error: cannot {first.Action} {first.Subject.Path}{others}: {outcome.Text}") + "\n"
            );
            return;
        }

        if (outcome.Text is { } warning)
        {
            problems.AddWarning(first.Subject.File, warning);
        }

        foreach (var change in step.Changes)
        {
            _finished.Add(change);
            output.WriteLine(
                $"[{_finished.Count}/{plan.Changes.Count}] {change.Action}d {Columns.Printable(change.Subject.Path)}"
            );
        }

        output.Flush();
    }

    /// <param name="Text">The error, or a warning.</param>
    private sealed record Outcome(bool IsDone, string? Text);
}
