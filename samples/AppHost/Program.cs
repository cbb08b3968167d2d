var builder = DistributedApplication.CreateBuilder(args);
var praetor = builder.AddPraetor("registry");

var orders = builder.AddProject<Projects.Orders>("orders").WithHttpEndpoint().WithReplicas(2).WithReference(praetor);
builder.AddProject<Projects.Worker>("worker").WithHttpEndpoint().WithReplicas(2).WithReference(praetor);
builder.AddProject<Projects.Storefront>("storefront").WithHttpEndpoint().WithReference(praetor);

// The directory samples/cluster has the shop's config entries and its discount. A published application has no agent.
if (builder.ExecutionContext.IsRunMode)
{
    var program = Path.Combine(AppContext.BaseDirectory, "praetor-runtime", "praetor.dll");
    var setup = builder
        .AddExecutable("setup", "dotnet", "..", program, "apply", "cluster")
        .WithEnvironment("CONSUL_HTTP_ADDR", praetor.GetEndpoint("http"))
        .WaitFor(praetor);
    orders.WaitForCompletion(setup);
}

builder.Build().Run();
