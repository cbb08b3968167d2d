var builder = DistributedApplication.CreateBuilder(args);
var praetor = builder.AddPraetor("registry").WithKeyValue("shop/Prices/Discount", "5");

builder
    .AddProject<Projects.Orders>("orders")
    .WithHttpEndpoint()
    .WithReplicas(2)
    .WithReference(praetor)
    .WaitFor(praetor);
builder.AddProject<Projects.Worker>("worker").WithHttpEndpoint().WithReplicas(2).WithReference(praetor);
builder.AddProject<Projects.Storefront>("storefront").WithHttpEndpoint().WithReference(praetor);

builder.Build().Run();
