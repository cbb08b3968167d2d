using Praetor.Model.Catalog;
using Praetor.Model.Sessions;
using Praetor.State.Tables;

namespace Praetor.State;

// Checks of the type "session", whose status follows the sessions of their node that have a given name. Praetor and
// Consul apply the same Raft log, so these rules must equal those of Consul 1.22, including the texts and indexes.
public sealed partial class StateTransaction
{
    private void PassSessionChecks(Session created)
    {
        foreach (var check in View.ChecksSetBy(created))
        {
            SetSessionCheck(check, HealthStatus.Passing, $"Session '{created.ID}' in force");
        }
    }

    /// <summary>
    /// Sets the checks of a removed session to critical, even if the node has another session with the same name.
    /// </summary>
    /// <remarks>
    /// A critical check invalidates further sessions, which can have such checks too. Clients choose the length of that
    /// chain, so this method keeps its own stack instead of using recursion.
    /// </remarks>
    private void FailSessionChecks(Session ended)
    {
        var unfinished = new Stack<IEnumerator<Session>>([FailChecksInSteps(ended)]);
        while (unfinished.TryPeek(out var steps))
        {
            if (steps.MoveNext())
            {
                unfinished.Push(FailChecksInSteps(steps.Current));
            }
            else
            {
                unfinished.Pop().Dispose();
            }
        }
    }

    /// <summary>
    /// Yields each session that it invalidates, and continues when the checks of that session have failed. A check is
    /// written after the sessions that depend on it have ended, so its output names the session that began the chain.
    /// </summary>
    private IEnumerator<Session> FailChecksInSteps(Session ended)
    {
        foreach (var check in View.ChecksSetBy(ended))
        {
            while (InvalidateFirstOfCheck(check.Node, check.CheckID, "is critical") is { } dependent)
            {
                yield return dependent;
            }

            SetSessionCheck(check, HealthStatus.Critical, $"Session '{ended.ID}' is invalid");
        }
    }

    /// <summary>Advances the indexes of the health queries, but keeps the check's ModifyIndex.</summary>
    private void SetSessionCheck(HealthCheck check, string status, string output)
    {
        // Every write of a service's check copies the current name and tags of the service.
        var service = Schema.Services.Find(_store, Keys.Create("", check.Node, check.ServiceID))?.Service;
        PutCheck(
            check with
            {
                Status = status,
                Output = output,
                ServiceName = service?.Service ?? check.ServiceName,
                ServiceTags = service is null ? check.ServiceTags : service.Tags,
            }
        );
    }
}
