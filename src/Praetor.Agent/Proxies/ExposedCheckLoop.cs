using Praetor.Agent.Local;
using Praetor.Agent.Loops;

namespace Praetor.Agent.Proxies;

/// <summary>
/// Keeps <see cref="LocalView.Exposed"/> as the sidecars and checks need it. Config entries can turn
/// <c>Expose.Checks</c> on at any time.
/// </summary>
internal sealed class ExposedCheckLoop(LocalState local, (int Min, int Max) ports, TimeProvider time)
{
    /// <summary>
    /// Updates it once, so that a registration is answered with the ports of its checks. From any thread.
    /// </summary>
    /// <remarks>
    /// Not during a reload, which removes checks before it adds them again: they would get other ports.
    /// </remarks>
    public void Update() =>
        local.Change(view => IsNeeded(view) && !local.IsPaused ? ExposedChecks.Update(view, ports) : view);

    /// <summary>Updates it after each change, until stopping. It sleeps while no sidecar exposes checks.</summary>
    public async Task RunAsync(CancellationToken stopping)
    {
        var wake = new WakeSignal(time);
        local.Changed += OnChanged;
        try
        {
            while (true)
            {
                Update();
                await wake.WaitAsync(TimeSpan.MaxValue, stopping);
            }
        }
        finally
        {
            local.Changed -= OnChanged;
        }

        void OnChanged()
        {
            if (IsNeeded(local.View))
            {
                wake.Raise();
            }
        }
    }

    private static bool IsNeeded(LocalView view) => !view.ExposingIds.IsEmpty || !view.Exposed.IsEmpty;
}
