using Praetor.Xds.Graph;
using Xunit;

namespace Praetor.Xds.Tests;

/// <summary>Runs a function as a derived node without inputs.</summary>
internal sealed record Rendering<T>(Func<RenderContext, T> Function) : Derived<T>
    where T : class
{
    public override string Subject => "the test's part";

    public T In(bool allowsByDefault) =>
        Assert.IsType<T>(
            RenderContext.Render(this, new AgentSettings("dc1", allowsByDefault, []), _ => new(), new()).Value
        );

    protected override T Render(RenderContext context) => Function(context);
}
